#pragma once

#include "core/base/error.h"

#include <functional>
#include <string>
#include <utility>
#include <vector>

namespace brokerscope {

// A chain of requests for a common job, to begin a collection with. What it makes in a cluster is named after the run.
struct CollectionTemplate {
    std::string name;                                        // of its folder
    std::string title;                                       // "Join a classic group"
    std::vector<std::pair<std::string, std::string>> files;  // names and texts, in the order in which they are sent
};

// Those of resources/collection_templates.json. Any thread.
const std::vector<CollectionTemplate>& collectionTemplates();

// Makes its folder within `collection` and gives the path of the first file. Errors: FileUnwritable, also where that
// folder is there already: nothing is written over. `continues` gets the number of files written so far, and false from
// it gives Cancelled. After an error nothing is left of the folder.
Result<std::string> writeTemplate(const CollectionTemplate& chain, const std::string& collection,
                                  const std::function<bool(std::size_t written)>& continues = {});

}  // namespace brokerscope
