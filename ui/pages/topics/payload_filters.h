#pragma once

namespace brokerscope {

class Inspector;
class RecordFilterBar;
class TopicRowsModel;

// Gives the fields of a record's key and value the action "Apply as filter", and those and its headers "Add as column".
// The filter completes the paths of the record that was selected last. GUI thread.
void linkPayloadToFilter(Inspector& inspector, RecordFilterBar& filter, TopicRowsModel& rows);

}  // namespace brokerscope
