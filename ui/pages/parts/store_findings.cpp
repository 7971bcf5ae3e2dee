#include "ui/pages/parts/store_findings.h"

#include "core/findings/finding_analysis.h"

namespace brokerscope {
namespace {

constexpr std::size_t kAnalysedPerStep = 2000;

}  // namespace

struct StoreFindings::Progress {
    explicit Progress(const ReadingContext& context) : analysis(context.registry(), {}, context.limits()) {}

    FindingAnalysis analysis;            // the pool's
    ExchangeId last = ExchangeId::None;  // that was handed to the pool
    std::vector<Finding> findings;       // after the last finished step
};

void StoreFindings::analyse(const std::shared_ptr<const ExchangeStore>& store) {
    const bool isOther = std::exchange(m_store, store).lock() != store;
    if (isOther) {
        std::erase_if(m_progress, [](const auto& entry) { return entry.first.expired(); });
        Q_EMIT analysed({});
    }
    if (m_work.isRunning()) {
        return;
    }
    std::shared_ptr<Progress>& progress = m_progress[store];
    progress = progress != nullptr ? progress : std::make_shared<Progress>(m_context);
    auto exchanges = store->since(progress->last, kAnalysedPerStep);
    if (exchanges.empty()) {
        Q_EMIT analysed(progress->findings);
        return;
    }
    progress->last = exchanges.back()->id;
    m_work.start(
        this,
        [progress, exchanges = std::move(exchanges)](const CancelToken&) {
            for (const auto& exchange : exchanges) {
                // The Groups page already has the timelines of the window's own watch.
                if (!exchange->internal) {
                    progress->analysis.add(*exchange, static_cast<std::uint64_t>(exchange->id));
                }
            }
            return progress->analysis.findings();
        },
        [this, progress, source = m_store](const std::vector<Finding>& findings) {
            progress->findings = findings;
            if (const auto shown = m_store.lock()) {
                if (shown == source.lock()) {
                    Q_EMIT analysed(findings);
                }
                analyse(shown);
            }
        });
}

}  // namespace brokerscope
