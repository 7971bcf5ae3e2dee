// history_search_bench FILE [FILTER]: opens a history of requests as the window does at its start, and searches it as
// the History panel does. It prints the number of requests, or of matches. For scripts/bench.sh history.
#include "core/capture/exchange_fields.h"
#include "core/capture/history_search.h"

#include <iostream>

using namespace brokerscope;

int main(int argc, char** argv) {
    if (argc < 2) {
        return 2;
    }
    const SchemaRegistry& registry = SchemaRegistry::embedded();
    const auto history = std::move(ExchangeHistory::open(argv[1], registry, {}).value());
    if (argc == 2) {
        std::cout << history->list()->size() << '\n';
        return 0;
    }
    const Filter filter = Filter::parse(argv[2], exchangeVocabulary(registry)).value();
    std::cout << searchHistory(*history, registry, filter, {}, {}).found.size() << '\n';
    return 0;
}
