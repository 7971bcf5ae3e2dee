#pragma once

namespace brokerscope {

class Inspector;
class RecordFilterBar;

// Gives the fields of a record's key and value the action "Apply as filter", and lets the filter complete the paths of
// the record that was selected last. GUI thread.
void linkPayloadToFilter(Inspector& inspector, RecordFilterBar& filter);

}  // namespace brokerscope
