// Copyright: Contributors to the pragmatica.aether project
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

/** A release that starts and answers, and looks for the other members at a port where none is. */
public class NeverForms {
    public static void main(String[] arguments) throws ReflectiveOperationException {
        String own = "";
        for (String argument : arguments) {
            if (argument.startsWith("--node-id=")) {
                own = argument.substring("--node-id=".length());
            }
        }
        for (int i = 0; i < arguments.length; i++) {
            if (arguments[i].startsWith("--peers=")) {
                arguments[i] = arguments[i].replaceAll("(?<=[=,])(?!" + own + ":)([^:,]+:[^:,]+):\\d+", "$1:9999");
            }
        }
        Class.forName("org.pragmatica.aether.Main").getMethod("main", String[].class).invoke(null, (Object) arguments);
    }
}
