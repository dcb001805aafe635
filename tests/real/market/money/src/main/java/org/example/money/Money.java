// Copyright: Contributors to the pragmatica.aether project
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package org.example.money;

/** The library that the slices share. No JAR of a slice contains it. */
public final class Money {
    private Money() {}

    public static long percent(long cents, int rate) {
        return cents * rate / 100;
    }
}
