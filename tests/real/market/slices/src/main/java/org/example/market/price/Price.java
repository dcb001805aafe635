// Copyright: Contributors to the pragmatica.aether project
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package org.example.market.price;

import org.example.market.rebate.Rebate;
import org.pragmatica.aether.slice.annotation.Slice;
import org.pragmatica.lang.Promise;

@Slice
public interface Price {
    record PriceRequest(long cents) {}
    record PriceAnswer(long cents) {}

    Promise<PriceAnswer> ask(PriceRequest request);

    static Price price(Rebate rebate) {
        record price(Rebate rebate) implements Price {
            @Override
            public Promise<PriceAnswer> ask(PriceRequest request) {
                return rebate.ask(new Rebate.RebateRequest(request.cents()))
                    .map(reduced -> new PriceAnswer(reduced.cents()));
            }
        }
        return new price(rebate);
    }
}
