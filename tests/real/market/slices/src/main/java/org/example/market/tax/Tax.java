// Copyright: Contributors to the pragmatica.aether project
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package org.example.market.tax;

import org.example.money.Money;
import org.pragmatica.aether.slice.annotation.Slice;
import org.pragmatica.lang.Promise;

@Slice
public interface Tax {
    record TaxRequest(long cents) {}
    record TaxAnswer(long cents) {}

    Promise<TaxAnswer> ask(TaxRequest request);

    static Tax tax() {
        record tax() implements Tax {
            @Override
            public Promise<TaxAnswer> ask(TaxRequest request) {
                return Promise.success(new TaxAnswer(Money.percent(request.cents(), 120)));
            }
        }
        return new tax();
    }
}
