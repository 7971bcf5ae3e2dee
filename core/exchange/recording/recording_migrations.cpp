#include "core/exchange/recording/recording_migrations.h"

#include "core/exchange/recording/recording_payload.h"

#include <algorithm>

namespace brokerscope {
namespace {

std::pair<const RecordingKind, std::uint16_t> withVersion(RecordingKind kind) {
    return {kind, presentVersion(kind)};
}

// The next version ends with one more text or list.
std::optional<ByteBuffer> withEmptyItem(ByteView view) {
    ByteBuffer longer(view.begin(), view.end());
    longer.push_back(0);
    return longer;
}

std::optional<ByteBuffer> withTwoEmptyItems(ByteView view) {
    return withEmptyItem(withEmptyItem(view).value_or(ByteBuffer()));
}

// The next version adds a flag or a value that was never written before.
std::optional<ByteBuffer> withThreeEmptyItems(ByteView view) {
    const std::optional<ByteBuffer> longer = withTwoEmptyItems(view);
    return longer ? withEmptyItem(*longer) : std::nullopt;
}

std::optional<ByteBuffer> keptAsItIs(ByteView payload) {
    return ByteBuffer(payload.begin(), payload.end());
}

}  // namespace

const RecordingMigrations& RecordingMigrations::own() {
    static const RecordingMigrations migrations({withVersion(RecordingKind::RunHead),
                                                 withVersion(RecordingKind::Exchange), withVersion(RecordingKind::Lost),
                                                 withVersion(RecordingKind::RunEnd), withVersion(RecordingKind::View)},
                                                {{RecordingKind::Exchange, 1, keptAsItIs},
                                                 {RecordingKind::Exchange, 2, keptAsItIs},
                                                 {RecordingKind::View, 1, withEmptyItem},
                                                 {RecordingKind::View, 2, withEmptyItem},
                                                 {RecordingKind::View, 3, withTwoEmptyItems},
                                                 {RecordingKind::View, 4, withEmptyItem},
                                                 {RecordingKind::View, 5, withEmptyItem},
                                                 {RecordingKind::View, 6, keptAsItIs},
                                                 {RecordingKind::View, 7, withEmptyItem},
                                                 {RecordingKind::View, 8, withThreeEmptyItems},
                                                 {RecordingKind::View, 9, withEmptyItem},
                                                 {RecordingKind::View, 10, withEmptyItem}});
    return migrations;
}

RecordingMigrations::RecordingMigrations(std::map<RecordingKind, std::uint16_t> present, std::vector<Step> steps)
    : m_present(std::move(present)), m_steps(std::move(steps)) {}

const RecordingMigrations::Step* RecordingMigrations::stepFrom(RecordingKind kind, std::uint16_t version) const {
    const auto found = std::find_if(m_steps.begin(), m_steps.end(), [kind, version](const Step& step) {
        return step.kind == kind && step.from == version;
    });
    return found != m_steps.end() ? &*found : nullptr;
}

bool RecordingMigrations::knows(RecordingKind kind, std::uint16_t version) const {
    const auto present = m_present.find(kind);
    if (present == m_present.end() || version > present->second) {
        return false;
    }
    while (version < present->second && stepFrom(kind, version) != nullptr) {
        ++version;
    }
    return version == present->second;
}

std::optional<RecordingBlock> RecordingMigrations::toPresent(RecordingBlock block) const {
    while (const Step* step = stepFrom(block.kind, block.version)) {
        auto migrated = step->migrate(block.payload);
        if (!migrated) {
            return std::nullopt;
        }
        block.payload = std::move(*migrated);
        ++block.version;
    }
    return block;
}

}  // namespace brokerscope
