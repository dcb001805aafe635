// Copyright: Contributors to the pragmatica.aether project
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package org.example.market.rebate;

import org.example.money.Money;
import org.pragmatica.aether.slice.annotation.Slice;
import org.pragmatica.lang.Promise;

@Slice
public interface Rebate {
    record RebateRequest(long cents) {}
    record RebateAnswer(long cents) {}

    Promise<RebateAnswer> ask(RebateRequest request);

    static Rebate rebate() {
        record rebate() implements Rebate {
            @Override
            public Promise<RebateAnswer> ask(RebateRequest request) {
                return Promise.success(new RebateAnswer(Money.percent(request.cents(), 90)));
            }
        }
        return new rebate();
    }
}
