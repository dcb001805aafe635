// Copyright: Contributors to the pragmatica.aether project
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.NameAndTypeEntry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;
import org.pragmatica.aether.artifact.Artifact;
import org.pragmatica.aether.deployment.validation.StreamResourceValidator;
import org.pragmatica.aether.slice.ReplicationContext;
import org.pragmatica.aether.slice.blueprint.BlueprintParser;
import org.pragmatica.lang.Option;

/**
 * Prints what the JAR on the class path has against blueprints, their slices and their resources.
 * The arguments come in threes: a subject, the id of its blueprint, and a file.
 */
public class CheckApplications {
    public static void main(String[] arguments) throws IOException {
        for (int first = 0; first < arguments.length; first += 3) {
            Path file = Path.of(arguments[first + 2]);
            if (file.endsWith("blueprint.toml")) {
                checkBlueprint(arguments[first], Files.readString(file));
            } else if (file.endsWith("slice.base64")) {
                checkClasses(arguments[first], classesIn(Files.readString(file)));
            } else {
                checkResources(arguments[first], arguments[first + 1], Files.readString(file));
            }
        }
        System.exit(0);
    }

    static void checkBlueprint(String subject, String text) {
        BlueprintParser.parse(text).onFailure(cause -> refuse(subject, cause.message()));
    }

    static void checkResources(String subject, String blueprint, String text) {
        Artifact.artifact(blueprint)
            .flatMap(id -> StreamResourceValidator.partition(
                Option.some(text), id, Map.of(), ReplicationContext.BUILT_IN))
            .onSuccess(streams -> streams.rejected().forEach(
                stream -> refuse(subject, stream.field() + " " + stream.message())))
            .onFailure(cause -> refuse(subject, cause.message()));
    }

    /** A slice that uses a method which Aether has changed can end each node that loads it. */
    static void checkClasses(String subject, Map<String, ClassModel> own) {
        var missing = new TreeSet<String>();
        for (ClassModel model : own.values()) {
            for (var entry : model.constantPool()) {
                if (entry instanceof MemberRefEntry used && isMissing(used, own)) {
                    missing.add(used.owner().asSymbol().displayName() + "." + used.name());
                }
            }
        }
        if (!missing.isEmpty()) {
            refuse(subject, "This Aether version has changed or removed " + String.join(", ", missing));
        }
    }

    static boolean isMissing(MemberRefEntry used, Map<String, ClassModel> own) {
        String owner = used.owner().asInternalName();
        boolean isOfAether = owner.startsWith("org/pragmatica/") && !own.containsKey(owner);
        return isOfAether && lacks(used.owner(), used.nameAndType());
    }

    /** A class that the JAR does not have may be of another slice, so it lacks nothing. */
    static boolean lacks(ClassEntry owner, NameAndTypeEntry member) {
        return find(owner)
            .filter(model -> !declares(model, member))
            .filter(model -> parentsOf(model).allMatch(parent -> lacks(parent, member)))
            .isPresent();
    }

    static boolean declares(ClassModel model, NameAndTypeEntry member) {
        var methods = model.methods().stream().map(one -> one.methodName() + ":" + one.methodType());
        var fields = model.fields().stream().map(one -> one.fieldName() + ":" + one.fieldType());
        return Stream.concat(methods, fields).anyMatch((member.name() + ":" + member.type())::equals);
    }

    static Stream<ClassEntry> parentsOf(ClassModel model) {
        return Stream.concat(model.superclass().stream(), model.interfaces().stream());
    }

    static Optional<ClassModel> find(ClassEntry name) {
        try (var file = ClassLoader.getSystemResourceAsStream(name.asInternalName() + ".class")) {
            return file == null ? Optional.empty() : Optional.of(ClassFile.of().parse(file.readAllBytes()));
        } catch (IOException error) {
            throw new UncheckedIOException(error);
        }
    }

    static Map<String, ClassModel> classesIn(String base64) throws IOException {
        var classes = new HashMap<String, ClassModel>();
        var jar = new ZipInputStream(new ByteArrayInputStream(Base64.getMimeDecoder().decode(base64)));
        for (var entry = jar.getNextEntry(); entry != null; entry = jar.getNextEntry()) {
            if (entry.getName().endsWith(".class")) {
                ClassModel model = ClassFile.of().parse(jar.readAllBytes());
                classes.put(model.thisClass().asInternalName(), model);
            }
        }
        return classes;
    }

    static void refuse(String subject, String reason) {
        System.out.println("REFUSED " + subject + ": " + reason.replaceAll("\\s+", " "));
    }
}
