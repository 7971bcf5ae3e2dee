#include "core/proxy/address_rewriter.h"

#include "core/exchange/brokers/node_values.h"
#include "core/exchange/document/path_values.h"
#include "core/schema/definitions/field_path.h"

#include <algorithm>

namespace brokerscope {
namespace {

bool rewriteAddress(DraftStruct& structure, const EndpointFacts& facts, const AddressRewriter::Mapping& mapping) {
    const auto value = [&structure](const std::string& name) {
        return &structure.fields[structure.spec->find(name)->index];
    };
    auto* host = std::get_if<DraftText>(value(facts.host));
    auto* port = std::get_if<std::int64_t>(value(facts.port));
    const auto* id = std::get_if<std::int64_t>(value(facts.id));
    // An error response names no node.
    if (host == nullptr || host->bytes.empty() || port == nullptr || *port <= 0 || *port > UINT16_MAX) {
        return false;
    }
    Endpoint local =
        mapping({host->bytes, static_cast<std::uint16_t>(*port)}, id != nullptr ? static_cast<std::int32_t>(*id) : -1);
    host->bytes = std::move(local.host);
    *port = local.port;
    return true;
}

}  // namespace

AddressRewriter::AddressRewriter(const SchemaRegistry& registry, const SchemaChoice& choice) {
    for (const ApiInfo& api : registry.apis()) {
        const std::string name = api.name + "Response";
        for (EndpointFacts& facts : registry.overlays().endpoints(name)) {
            const auto spec = registry.spec(name, choice);
            if (facts.id.empty() || !spec || structAt(**spec, facts.structPath) == nullptr) {
                continue;
            }
            FilterPath path = FilterPath::parse(facts.structPath).value_or(FilterPath());
            if (!path.steps.empty()) {
                facts.versions = facts.versions.intersect((*spec)->root.find(path.steps.front().name)->versions);
            }
            m_places[api.key].push_back({std::move(facts), std::move(path)});
            m_newest[api.key] = registry.versionsOf(name, choice).max;
        }
    }
}

bool AddressRewriter::mayCarryAddress(std::int16_t apiKey, std::int16_t version) const {
    const auto found = m_places.find(apiKey);
    return found != m_places.end() && std::ranges::any_of(found->second, [version](const Place& place) {
               return place.facts.versions.contains(version);
           });
}

FrameBytes AddressRewriter::rewrite(std::int16_t apiKey, const std::shared_ptr<const ValueTree>& response,
                                    const Mapping& mapping) const {
    const auto found = m_places.find(apiKey);
    const NodeRef body = bodyOf(response);
    if (found == m_places.end() || !body.isValid()) {
        return nullptr;
    }
    // Nearly every Produce and Fetch response has none, and a draft would copy the records.
    std::vector<const Place*> present;
    for (const Place& place : found->second) {
        if (place.facts.versions.contains(response->layouts.back()->version) &&
            (place.path.steps.empty() || body.findField(place.path.steps.front().name))) {
            present.push_back(&place);
        }
    }
    return present.empty() ? nullptr : editFrame(*response, [&](DraftStruct& root) {
        bool isRewritten = false;
        for (const Place* place : present) {
            isRewritten |= place->path.steps.empty() && rewriteAddress(root, place->facts, mapping);
            visitDraftValues(root, place->path.steps, [&](DraftValue& value, const FieldSpec&) {
                auto* structure = std::get_if<std::unique_ptr<DraftStruct>>(&value);
                isRewritten |= structure != nullptr && rewriteAddress(**structure, place->facts, mapping);
            });
        }
        return isRewritten;
    });
}

}  // namespace brokerscope
