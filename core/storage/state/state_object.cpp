#include "core/storage/state/state_object.h"

#include "core/value/json_object.h"
#include "core/value/json_values.h"

#include <algorithm>
#include <array>
#include <deque>

namespace brokerscope {
namespace {

constexpr std::array<std::string_view, 13> kObjectKinds{
    "group",           "transactionalId", "sharePartition", "topic",       "broker",
    "controller",      "configResource",  "scramUser",      "clientQuota", "acl",
    "delegationToken", "cluster",         "producer"};

// Opens and closes the objects that lie between the path of one fact and that of the next.
void addNestedFacts(JsonObject& root, std::string& out, const std::vector<StateFact>& facts, bool showsSecrets) {
    std::deque<JsonObject> objects;
    FactPath open;
    const auto innermost = [&]() -> JsonObject& { return objects.empty() ? root : objects.back(); };
    for (const StateFact& fact : facts) {
        const auto shared = static_cast<std::size_t>(std::ranges::mismatch(open, fact.path).in1 - open.begin());
        for (; open.size() > std::min(shared, fact.path.size() - 1); open.pop_back()) {
            objects.pop_back();
        }
        while (open.size() + 1 < fact.path.size()) {
            open.push_back(fact.path[open.size()]);
            innermost().addKey(open.back());
            objects.emplace_back(out);
        }
        innermost().addJson(fact.path.back(), fact.isSecret && !showsSecrets ? kMaskedJson : fact.json);
    }
}

void appendOrigins(std::string& out, const StateObject& object) {
    JsonObject origins(out);
    for (const StateFact& fact : object.facts) {
        if (fact.from.offset >= 0) {
            origins.add(factName(fact.path), placeText(fact.from));
        }
    }
}

}  // namespace

std::string_view objectKindName(StateObjectKind kind) {
    return kObjectKinds[static_cast<std::size_t>(kind)];
}

std::string factName(const FactPath& path) {
    std::string name;
    bool isKey = false;
    for (const std::string& step : path) {
        if (isKey) {
            name += '[';
            name += step;
            name += ']';
        } else {
            name += name.empty() ? "" : ".";
            name += step;
        }
        isKey = !isKey;
    }
    return name;
}

std::string DoubtfulFact::place() const {
    return lastOffset > record.offset ? placeText(record) + '-' + std::to_string(lastOffset) : placeText(record);
}

std::string DoubtfulFact::sentence() const {
    switch (reason) {
        case Reason::Missing:
            return "records " + place() + " are missing";
        case Reason::Damaged:
            return "the batch with records " + place() + " is corrupt";
        case Reason::Compacted:
            return "compaction may have removed records of that time (within " + place() + ")";
        default:
            return "record " + place() + " could not be fully decoded";
    }
}

void appendObjectJson(std::string& out, const StateObject& object, bool showsSecrets) {
    JsonObject json(out);
    json.add(objectKindName(object.id.kind), object.id.id);
    addNestedFacts(json, out, object.facts, showsSecrets);
    json.addKey("from");
    appendOrigins(out, object);
    json.add("doubtful",
             static_cast<std::int64_t>(object.doubtful.empty() ? object.doubtfulFacts : object.doubtful.size()));
    if (!object.doubtful.empty()) {
        json.addKey("doubtfulFacts");
        JsonObject places(out);
        for (const DoubtfulFact& fact : object.doubtful) {
            places.add(fact.name, fact.place());
        }
    }
}

}  // namespace brokerscope
