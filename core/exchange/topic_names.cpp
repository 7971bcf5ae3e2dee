#include "core/exchange/topic_names.h"

#include "core/codec/walk.h"
#include "core/exchange/topic_name_sink.h"

#include <algorithm>
#include <bit>
#include <random>

namespace brokerscope {
namespace {

// Multiply-shift with random factors, so that a peer cannot choose ids that collide.
std::size_t hashOfTopicId(const Uuid& id) {
    using Words = std::array<std::uint32_t, 4>;
    static const auto kFactors = [] {
        std::random_device device;
        std::array<std::uint64_t, Words().size()> factors{};
        std::ranges::generate(factors, [&device] { return std::uniform_int_distribution<std::uint64_t>()(device); });
        return factors;
    }();
    const auto words = std::bit_cast<Words>(id.bytes);
    std::uint64_t sum = 0;
    for (std::size_t i = 0; i < words.size(); ++i) {
        sum += kFactors[i] * words[i];
    }
    // Mixed again, since ids that count up could otherwise fill long runs of slots.
    return static_cast<std::size_t>((sum ^ sum >> 32U) * (kFactors[0] | 1U) >> 32U);
}

}  // namespace

void TopicNames::learn(const NodeRef& answerBody) {
    if (!answerBody.isValid() || answerBody.tree().layouts.empty()) {
        return;
    }
    const ValueTree& tree = answerBody.tree();
    TopicNameSink<NullSink> sink(*tree.bytes, *this);
    sink.beginMessage(tree.layouts.back(), false);
    if (sink.mayLearn()) {
        const auto start = static_cast<std::uint32_t>(answerBody.span().offset);
        const Limits limits;
        Walk<decltype(sink)>(ByteReader(*tree.bytes, start), sink, limits, {})
            .readStruct(*tree.layouts.back()->root, nullptr, start, 0);
    }
}

void TopicNames::learn(const Uuid& id, std::string_view name) {
    if (id.isZero() || name.empty()) {
        return;
    }
    const std::lock_guard lock(m_mutex);
    if (m_topics.size() >= kMost) {
        return;
    }
    if (2 * m_topics.size() >= m_slots.size()) {
        growSlots();
    }
    if (std::uint32_t& slot = m_slots[slotOf(id)]; slot == 0) {
        m_topics.push_back({id, m_text.size(), name.size()});
        m_text += name;
        slot = static_cast<std::uint32_t>(m_topics.size());
    }
}

void TopicNames::growSlots() {
    constexpr std::size_t kFirstSlots = 16;
    constexpr std::size_t kGrowth = 4;
    m_slots.assign(std::max(kFirstSlots, kGrowth * m_slots.size()), 0);
    for (std::uint32_t position = 0; position < m_topics.size(); ++position) {
        m_slots[slotOf(m_topics[position].id)] = position + 1;
    }
}

std::size_t TopicNames::slotOf(const Uuid& id) const {
    const std::size_t mask = m_slots.size() - 1;
    std::size_t slot = hashOfTopicId(id) & mask;
    while (m_slots[slot] != 0 && m_topics[m_slots[slot] - 1].id != id) {
        slot = (slot + 1) & mask;
    }
    return slot;
}

std::string_view TopicNames::nameOf(const Topic& topic) const {
    return std::string_view(m_text).substr(topic.nameOffset, topic.nameSize);
}

std::optional<std::string> TopicNames::name(const Uuid& id) const {
    const std::lock_guard lock(m_mutex);
    const std::uint32_t position = m_slots.empty() ? 0 : m_slots[slotOf(id)];
    return position == 0 ? std::nullopt : std::optional<std::string>(nameOf(m_topics[position - 1]));
}

std::vector<Uuid> TopicNames::ids(std::string_view name) const {
    const std::lock_guard lock(m_mutex);
    std::vector<Uuid> found;
    for (const Topic& topic : m_topics) {
        if (nameOf(topic) == name) {
            found.push_back(topic.id);
        }
    }
    return found;
}

std::size_t TopicNames::size() const {
    const std::lock_guard lock(m_mutex);
    return m_topics.size();
}

}  // namespace brokerscope
