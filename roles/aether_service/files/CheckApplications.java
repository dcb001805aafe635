// Copyright: Contributors to the pragmatica.aether project
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.pragmatica.aether.artifact.Artifact;
import org.pragmatica.aether.deployment.validation.StreamResourceValidator;
import org.pragmatica.aether.slice.ReplicationContext;
import org.pragmatica.aether.slice.blueprint.BlueprintParser;
import org.pragmatica.lang.Option;

/**
 * Prints what the JAR on the class path has against blueprints and the resources of their slices.
 * The arguments come in threes: a subject, the id of its blueprint, and a file.
 */
public class CheckApplications {
    public static void main(String[] arguments) throws IOException {
        for (int first = 0; first < arguments.length; first += 3) {
            Path file = Path.of(arguments[first + 2]);
            if (file.endsWith("blueprint.toml")) {
                checkBlueprint(arguments[first], Files.readString(file));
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

    static void refuse(String subject, String reason) {
        System.out.println("REFUSED " + subject + ": " + reason.replaceAll("\\s+", " "));
    }
}
