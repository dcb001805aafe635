// Copyright: Contributors to the pragmatica.aether project
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.core.config.Configurator;
import org.pragmatica.aether.environment.CloudConfig;
import org.pragmatica.aether.environment.ComputeProvider;
import org.pragmatica.aether.environment.EnvironmentIntegration;
import org.pragmatica.aether.environment.EnvironmentIntegrationFactory;
import org.pragmatica.aether.environment.LoadBalancerProvider;
import org.pragmatica.aether.environment.SecretsProvider;
import org.pragmatica.lang.Option;
import org.pragmatica.lang.Result;

/** The admission adapter. It admits the id NAME-N if a line of the list of members begins with NAME. */
public class OwnHosts implements EnvironmentIntegrationFactory, EnvironmentIntegration {
    // Keep the ADMIN key out of the journal. The first leader logs it, and also prints it to System.out.
    static {
        Configurator.setLevel("org.pragmatica.aether.node.BootstrapAdminKeyRegistrar", Level.ERROR);
        System.setOut(new PrintStream(System.out, true, System.out.charset()) {
            @Override public void println(String text) {
                super.println(String.valueOf(text).replaceAll("aeth_[A-Za-z0-9_-]{43}", "(hidden)"));
            }
        });
    }

    @Override public String providerName() { return "own-hosts"; }
    @Override public Result<EnvironmentIntegration> create(CloudConfig config) { return Result.success(this); }
    @Override public Option<ComputeProvider> compute() { return Option.none(); }
    @Override public Option<SecretsProvider> secrets() { return Option.none(); }
    @Override public Option<LoadBalancerProvider> loadBalancer() { return Option.none(); }

    @Override
    public boolean isLocalCoreAdmissionAuthorized(String id) {
        try {
            return Files.readAllLines(Path.of(System.getProperty("pragmatica.aether.members"))).stream()
                .map(line -> line.split(" ")[0])
                .anyMatch(name -> id.matches(Pattern.quote(name) + "-[0-9]+"));
        } catch (IOException unreadable) {
            return false;
        }
    }
}
