// Copyright: Contributors to the pragmatica.aether project
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package org.pragmatica.aether;

/** The main class of rc4, for a start with a class path. */
public final class Main {
    public static void main(String[] arguments) throws Exception {
        // A class of a named package cannot import one of the unnamed package.
        Class.forName("Launcher").getMethod("main", String[].class).invoke(null, (Object) arguments);
    }
}
