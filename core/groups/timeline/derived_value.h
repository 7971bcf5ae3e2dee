#pragma once

#include <memory>
#include <mutex>

namespace brokerscope {

// A value that is derived from the snapshot that holds it, and computed on first use. A copy starts empty, because a
// snapshot is copied to be changed. Thread safe.
template <class Value>
class DerivedValue {
public:
    DerivedValue() = default;
    DerivedValue(const DerivedValue& /*other*/) {}
    DerivedValue& operator=(const DerivedValue& other) {
        if (this != &other) {
            m_slot = std::make_shared<Slot>();
        }
        return *this;
    }
    ~DerivedValue() = default;

    // For a new snapshot from which the same value would be derived.
    void shareWith(const DerivedValue& earlier) { m_slot = earlier.m_slot; }

    template <class Derive>
    std::shared_ptr<const Value> get(const Derive& derive) const {
        const std::scoped_lock lock(m_slot->mutex);
        if (m_slot->value == nullptr) {
            m_slot->value = std::make_shared<const Value>(derive());
        }
        return m_slot->value;
    }

private:
    struct Slot {
        std::mutex mutex;
        std::shared_ptr<const Value> value;
    };

    std::shared_ptr<Slot> m_slot = std::make_shared<Slot>();
};

}  // namespace brokerscope
