#pragma once

#include <functional>
#include <memory>
#include <set>
#include <string>
#include <string_view>

namespace brokerscope {

// Which fields of a record were read before it broke, by their paths (FieldRow); of the elements of a list those of the
// one that was begun last.
using FieldsRead = std::set<std::string, std::less<>>;
using SharedFieldsRead = std::shared_ptr<const FieldsRead>;  // null: all that the record has

// What a record that broke did not say is no fact: not its default either.
template <class Fact>
bool isRead(const Fact& fact, std::string_view path) {
    return fact.cut == nullptr || fact.cut->contains(path);
}

}  // namespace brokerscope
