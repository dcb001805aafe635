// Copyright: Contributors to the pragmatica.aether project
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package org.example.market.quote;

import org.example.market.price.Price;
import org.example.market.tax.Tax;
import org.pragmatica.aether.slice.annotation.Slice;
import org.pragmatica.lang.Promise;

@Slice
public interface Quote {
    record QuoteRequest() {
        public static QuoteRequest quoteRequest() { return new QuoteRequest(); }
    }
    record QuoteAnswer(long cents) {}

    Promise<QuoteAnswer> ask(QuoteRequest request);

    static Quote quote(Price price, Tax tax) {
        record quote(Price price, Tax tax) implements Quote {
            @Override
            public Promise<QuoteAnswer> ask(QuoteRequest request) {
                return price.ask(new Price.PriceRequest(1000))
                    .flatMap(net -> tax.ask(new Tax.TaxRequest(net.cents())))
                    .map(gross -> new QuoteAnswer(gross.cents()));
            }
        }
        return new quote(price, tax);
    }
}
