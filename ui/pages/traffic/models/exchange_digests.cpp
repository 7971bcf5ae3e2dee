#include "ui/pages/traffic/models/exchange_digests.h"

#include "core/exchange/summary/malformed_exchange.h"
#include "ui/models/base/pool_work.h"
#include "ui/parts/exchanges/exchange_texts.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::size_t kReadAtOnce = 500;

}  // namespace

void ExchangeDigests::read(const std::vector<Row>& rows) {
    if (rows.empty() || rows.back()->id <= m_asked) {
        return;
    }
    for (const Row& row : rows) {
        if (row->id > m_asked) {
            m_unread.push_back(row);
        }
    }
    m_asked = rows.back()->id;
    readNext();
}

void ExchangeDigests::show(const Row& row) {
    constexpr std::uint64_t kMaxBytesAtOnce = 16'384;
    if (!m_digests.try_emplace(row->id).second) {
        return;
    }
    const auto read = [context = m_context.frozen(), row] {
        return exchangeDigest(context.registry(), *row, context.limits());
    };
    if (row->requestBytes() + row->responseBytes() <= kMaxBytesAtOnce && !mayHaveMistake(*row)) {
        m_digests[row->id] = read();
        return;
    }
    whenDone(onPool(read), this, [this, row, store = m_store](const ExchangeDigest& digest) {
        if (store == m_store) {
            take({row}, {{row->id, digest}});
        }
    });
}

void ExchangeDigests::readNext() {
    if (m_isReading || m_unread.empty()) {
        return;
    }
    m_isReading = true;
    m_firstRead = m_unread.front()->id;
    const auto end = m_unread.begin() + static_cast<std::ptrdiff_t>(std::min(kReadAtOnce, m_unread.size()));
    const std::vector<Row> rows(m_unread.begin(), end);
    m_unread.erase(m_unread.begin(), end);
    const auto reading = onPool([context = m_context.frozen(), rows] {
        Digests digests;
        for (const Row& row : rows) {
            digests.emplace(row->id, exchangeDigest(context.registry(), *row, context.limits()));
        }
        return digests;
    });
    whenDone(reading, this, [this, rows, store = m_store](const Digests& digests) {
        m_isReading = false;
        if (store == m_store) {
            take(rows, digests);
        }
        readNext();
    });
}

void ExchangeDigests::take(const std::vector<Row>& rows, const Digests& digests) {
    for (auto digest = digests.upper_bound(m_dropped); digest != digests.end(); ++digest) {
        m_digests[digest->first] = digest->second;
    }
    Q_EMIT came(rows);
}

QString ExchangeDigests::of(ExchangeId id) const {
    const auto found = m_digests.find(id);
    return found == m_digests.end() ? QString() : found->second.text;
}

bool ExchangeDigests::hasCause(ExchangeId id) const {
    const auto found = m_digests.find(id);
    return found != m_digests.end() && found->second.hasCause;
}

void ExchangeDigests::dropUpTo(ExchangeId last) {
    m_dropped = last;
    m_digests.erase(m_digests.begin(), m_digests.upper_bound(last));
    // Waiting rows keep their exchange, which is to be free now.
    m_unread.erase(m_unread.begin(), std::ranges::upper_bound(m_unread, last, {}, &Exchange::id));
}

void ExchangeDigests::clear() {
    m_digests.clear();
    m_unread.clear();
    m_asked = m_dropped = m_firstRead = ExchangeId::None;
    ++m_store;
}

}  // namespace brokerscope
