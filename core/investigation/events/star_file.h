#pragma once

#include "core/base/error.h"
#include "core/investigation/events/investigation_event.h"

#include <string>
#include <string_view>
#include <vector>

namespace brokerscope {

inline constexpr std::size_t kMaxStarFileBytes = std::size_t{2} << 20U;

// What is stored of one starred group. It has no record contents.
//
//   {"version":1,"address":"","group":"billing","starred":true,"events":[
//   {"fromMs":…,"toMs":…,"kind":"deployment","severity":"note","message":"…","partitionMs":{"about":1012000},…}]}
//
// A figure is {"about":N}, {"atLeast":N} or {"atMost":N}. Unknown figures, empty texts and false flags are left out.
struct StarFile {
    std::string address = {};  // the bootstrap servers; empty: those of the profile
    std::string group = {};
    bool isStarred = false;                       // false: the star was removed, and the events may soon be deleted
    std::vector<InvestigationEvent> events = {};  // see storedForm()

    bool operator==(const StarFile&) const = default;
};

// Leaves out the oldest events if the text would exceed kMaxStarFileBytes.
std::string starFileText(const StarFile& file);
// Errors: Other, whose text continues the file's name: "is damaged (…)" or "was written by a newer release".
Result<StarFile> parseStarFile(std::string_view text);

}  // namespace brokerscope
