#pragma once

#include "core/storage/history/record_phrase.h"
#include "core/storage/layouts/topic_record_reader.h"

#include <map>
#include <set>
#include <string>

namespace brokerscope {

// What earlier records of one partition showed of its groups' members.
struct SeenMembers {
    std::map<std::string, std::set<std::string>> ofClassicGroups;  // member ids by group
    std::map<std::string, std::string> clientIds;                  // by member id
    std::map<std::string, std::string> names;  // by member id: its client id, instance id and host, a line each
    std::string namesInLastRecord;             // of the members that it is about, in the same form
    std::size_t footprint = 0;                 // approximate bytes ever added
};

// How the records of one internal topic are decoded. It borrows the reader and the topic.
struct RecordInfoContext {
    const TopicRecordReader& reader;
    const InternalTopicFacts& topic;
    TopicNameOf nameOf;
    Limits limits;
};

// A long client id keeps its last words, so that the line has room for what happened.
std::string infoMemberName(const std::string& id, const std::string& clientId = {});

// The line for a data record, by the templates of resources/record_info.json; never empty. It builds trees of the key
// and value, and updates `members`. Any thread.
std::string templatedInfo(const RecordInfoContext& context, const RecordView& view, SeenMembers& members);

}  // namespace brokerscope
