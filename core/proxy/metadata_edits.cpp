#include "core/proxy/metadata_edits.h"

#include "core/exchange/request_body.h"
#include "core/exchange/request_frame.h"
#include "core/net/cluster/fetch_requests.h"
#include "core/schema/definitions/error_codes.h"

#include <set>

namespace brokerscope {

FrameBytes withAllTopicsRequested(const ValueTree& request) {
    return editFrame(request, [&request](DraftStruct& body) {
        const bool isNullAll = request.layouts.back()->version >= kMetadataNullIsAllSince;
        setField(body, "Topics", isNullAll ? DraftValue(DraftNull{}) : arrayOf({}));
        return true;
    });
}

FrameBytes withOnlyTopics(const ValueTree& response, const std::vector<std::string>& topics) {
    static const FilterPath kTopics = *FilterPath::parse("topics[]");
    return editFrame(response, [&topics](DraftStruct& body) {
        std::set<std::string> missing(topics.begin(), topics.end());
        std::vector<DraftStruct> entries;
        visitDraftValues(body, kTopics.steps, [&](DraftValue& value, const FieldSpec&) {
            DraftStruct& topic = *std::get<std::unique_ptr<DraftStruct>>(value);
            const auto* name = std::get_if<DraftText>(&topic.fields[topic.spec->find("Name")->index]);
            if (name != nullptr && missing.erase(name->bytes) > 0) {
                entries.push_back(std::move(topic));
            }
        });
        for (const std::string& name : missing) {
            DraftStruct& topic = entries.emplace_back(newElement(body, "Topics"));
            setField(topic, "Name", DraftText{name});
            setField(topic, "ErrorCode", std::int64_t{error_code::kUnknownTopicOrPartition});
        }
        setField(body, "Topics", arrayOf(std::move(entries)));
        return true;
    });
}

}  // namespace brokerscope
