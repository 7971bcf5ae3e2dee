#pragma once

#include "core/capture/record_search.h"
#include "core/capture/streams/captured_exchange.h"
#include "core/schema/schema_registry.h"
#include "core/value/filter/field_source.h"
#include "core/value/filter/filter_vocabulary.h"
#include "core/value/node_ref.h"
#include "core/value/value_tree.h"

#include <memory>
#include <optional>

namespace brokerscope {

// The columns of an exchange, as filters call them: api, version, error, topic, latency, throttle, correlationId,
// clientId, client, broker, connection, frame, bytes, requestBytes, responseBytes, answered, mechanism, note, software,
// info, group, partition, brokerId, and the recordColumns().
// A column that does not apply to an exchange (latency without a response) has no value; `error` of a response without
// one is NONE.
FilterVocabulary exchangeVocabulary(const SchemaRegistry& registry);

// An exchange as a filter asks it. Columns come from the summary, but for `topic` and `clientId`, which walk over the
// request; a path walks over the message that it is of. Trees are decoded, each message once at most, only for paths
// that end at a structure or an array, and for `info`, `group` and `partition`. An exchange that has no response has no
// fields of one. Borrows the exchange and the registry. Not thread safe.
class ExchangeFields : public FieldSource {
public:
    ExchangeFields(const SchemaRegistry& registry, const CapturedExchange& captured, SchemaChoice schemas,
                   const Limits& limits)
        : m_registry(registry), m_captured(captured), m_schemas(std::move(schemas)), m_limits(limits) {}

    void visitColumn(std::size_t column, const FieldVisitor& visit) const override;
    void visitPath(const FilterPath& path, const FieldVisitor& visit) const override;
    void visitRecords(const RecordTest& passes, const FieldVisitor& visit) const override;

    void setCancelToken(CancelToken cancel) { m_cancel = std::move(cancel); }
    const std::optional<RecordHit>& recordHit() const { return m_hit; }  // the first of visitRecords()

private:
    using Tree = std::shared_ptr<const ValueTree>;

    const Tree& request() const;
    const Tree& response() const;
    NodeRef messageAt(PathScope scope) const;  // invalid: it was not decoded

    const SchemaRegistry& m_registry;
    const CapturedExchange& m_captured;
    SchemaChoice m_schemas;
    Limits m_limits;
    std::optional<CancelToken> m_cancel;
    mutable std::optional<RecordHit> m_hit;
    mutable std::optional<Tree> m_request;  // once asked for
    mutable std::optional<Tree> m_response;
};

}  // namespace brokerscope
