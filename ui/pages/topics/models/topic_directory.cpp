#include "ui/pages/topics/models/topic_directory.h"

#include "core/base/files/input_path.h"
#include "core/capture/capture_paths.h"
#include "core/investigation/topic_files/file_metadata.h"
#include "core/workbench/comparison/state_reads.h"
#include "core/workbench/groups/byte_budget.h"
#include "ui/pages/topics/models/topic_sources.h"
#include "ui/parts/when_read.h"

#include <QDir>
#include <QFileInfo>

#include <filesystem>
#include <fmt/ranges.h>

namespace brokerscope {
namespace {

// What stands at a path that was opened.
struct OpenedPath {
    bool isCapture = false;
    Result<std::vector<FileTopic>> topics;
    std::optional<Error> damage;
};

OpenedPath listOpened(const std::string& path, const CancelToken& cancel, const Limits& limits) {
    auto topics = listFileTopics(path, cancel, limits);
    const bool isCapture = !topics && (exchangeFormatOf(path, limits, cancel) != ExchangeFormat::None ||
                                       !capturesInArchive(path, limits, cancel).empty());
    return {isCapture, std::move(topics), inspectInput(path, limits, cancel).value_or(InputInfo()).damage};
}

}  // namespace

TopicDirectory::TopicDirectory(Workbench& workbench, const ReadingContext& context, QObject* parent)
    : QObject(parent), m_workbench(workbench), m_context(context) {}

TopicDirectory::~TopicDirectory() {
    m_listing.cancel();
    m_cancelCapture.cancel();
}

void TopicDirectory::setCluster(std::shared_ptr<const ClusterSnapshot> snapshot) {
    const bool isSame = m_snapshot != nullptr && snapshot != nullptr && !snapshot->clusterId.empty() &&
                        m_snapshot->clusterId == snapshot->clusterId;
    const bool hasNewTopics =
        isSame && !std::ranges::includes(m_snapshot->topics, snapshot->topics, {}, &TopicInfo::name, &TopicInfo::name);
    m_snapshot = std::move(snapshot);
    if (isSame) {
        m_hasAsked = m_hasAsked && !hasNewTopics;
        return;
    }
    ++m_cluster;
    m_sizes = {};
    m_sizesPause = {};
    m_hanging.cancel();
    m_transactions.clear();
    m_hasAsked = false;
    m_isFirstPass = true;
}

void TopicDirectory::refreshSizes() {
    m_sizesPause = {};
    expireSizes();
    askSizes();
}

void TopicDirectory::askSizes() {
    if (m_snapshot != nullptr && !m_snapshot->fromController && m_sizesPause.hasExpired() &&
        !std::exchange(m_hasAsked, true)) {
        askSizesOf(0, std::make_shared<TopicSizes>(), 0);
    }
}

// At first each broker's are told as they come, later all together: what is shown does not go meanwhile.
void TopicDirectory::askSizesOf(std::size_t broker, const std::shared_ptr<const TopicSizes>& before,
                                std::uint64_t bytes) {
    const bool isEnd = broker >= m_snapshot->brokers.size();
    if (isEnd || m_isFirstPass) {
        m_sizes = *before;
        Q_EMIT sizesCame(m_sizes);
    }
    if (isEnd) {
        m_isFirstPass = false;
        m_sizesPause.setRemainingTime(ByteBudget::pauseAfterSizes(bytes));
        return;
    }
    const auto add = [before, bytes](const ReadResult<NodeRef>& logDirs) {
        auto sizes = std::make_shared<TopicSizes>(*before);
        sizes->add(logDirs.value_or(NodeRef()));
        return std::pair(std::move(sizes), bytes + (logDirs ? logDirs->span().length : 0));
    };
    whenRead(backgroundClient(m_workbench).logDirs(m_snapshot->brokers[broker].id), this, add,
             [this, broker, asked = m_cluster](const auto& added) {
                 if (asked == m_cluster) {
                     askSizesOf(broker + 1, added.first, added.second);
                 }
             });
}

QString TopicDirectory::transactionalId(std::int64_t producerId) {
    const auto [known, isNew] = m_transactions.try_emplace(producerId);
    const QString id = known->second;
    if (isNew && m_snapshot != nullptr && !m_snapshot->fromController) {
        askTransactionOf(0, producerId);
    }
    return id;
}

void TopicDirectory::askTransactionOf(std::size_t broker, std::int64_t producerId) {
    if (broker >= m_snapshot->brokers.size()) {
        return;
    }
    const auto idOf = [producerId](const ReadResult<std::vector<TransactionOnBroker>>& transactions) {
        const auto listed = transactions.value_or(std::vector<TransactionOnBroker>());
        const auto found = std::ranges::find(listed, producerId, &TransactionOnBroker::producerId);
        return found != listed.end() ? QString::fromStdString(found->transactionalId) : QString();
    };
    whenRead(backgroundClient(m_workbench).listTransactions(m_snapshot->brokers[broker].id, {producerId}), this, idOf,
             [this, broker, producerId, asked = m_cluster](const QString& id) {
                 if (asked == m_cluster && id.isEmpty()) {
                     askTransactionOf(broker + 1, producerId);
                 } else if (asked == m_cluster) {
                     m_transactions[producerId] = id;
                     Q_EMIT transactionNamed();
                 }
             });
}

void TopicDirectory::askGroups() {
    const auto namesOf = [](const ReadResult<std::vector<GroupOnBroker>>& groups) {
        QStringList names;
        for (const GroupOnBroker& listed : groups.value_or(std::vector<GroupOnBroker>())) {
            names.append(QString::fromStdString(listed.group));
        }
        return names;
    };
    for (std::size_t broker = 0; m_snapshot != nullptr && broker < m_snapshot->brokers.size(); ++broker) {
        whenRead(backgroundClient(m_workbench).listGroups(m_snapshot->brokers[broker].id), this, namesOf,
                 [this, asked = m_cluster](const QStringList& names) {
                     if (asked == m_cluster) {
                         Q_EMIT groupsListed(names);
                     }
                 });
    }
}

void TopicDirectory::askHanging() {
    if (m_snapshot == nullptr || m_snapshot->fromController) {
        return;
    }
    const auto find = [&workbench = m_workbench, cluster = m_snapshot,
                       context = m_context.frozen()](const CancelToken& cancel) {
        const auto search = std::make_shared<HangingProducers>(*cluster);
        ToldState state;
        readStateQuestions(ClusterClient(workbench, {cancel, kBriefRetryPeriod}), context.registry(),
                           HangingProducers::questions(*cluster, search), state);
        return HangingFound{search->found(),
                            QString::fromStdString(fmt::format("{}", fmt::join(state.unanswered(), "; ")))};
    };
    m_hanging.start(this, find, [this](const HangingFound& found) { Q_EMIT hangingFound(found); });
}

TopicNameOf TopicDirectory::topicNames() const {
    return [ofCluster = topicNamesOf(m_snapshot),
            ofFiles = std::make_shared<const decltype(m_fileTopics)>(m_fileTopics)](const Uuid& id) {
        const auto found = ofFiles->find(id);
        return found != ofFiles->end() ? found->second : ofCluster(id);
    };
}

void TopicDirectory::open(const QString& path) {
    const auto names = std::make_shared<decltype(m_fileTopics)>();
    const auto listing = onPool([path = path.toStdString(), cancel = m_listing, context = m_context.frozen(), names] {
        const TopicRecordReader reader(context.registry());
        if (const auto metadata = metadataOfFiles(reader, {path}, context.limits(), cancel)) {
            for (const auto& [id, topic] : metadata->image().topics) {
                names->emplace(id, topic.name);
            }
        }
        return listOpened(path, cancel, context.limits());
    });
    whenDone(listing, this, [this, path, names, open = m_listing](const OpenedPath& opened) {
        if (open.isCancelled()) {
            return;
        }
        m_fileTopics.merge(*names);
        if (opened.isCapture) {
            readCapture(path);
        } else if (opened.topics) {
            Q_EMIT filesListed(QDir::cleanPath(QFileInfo(path).absoluteFilePath()), *opened.topics);
        } else {
            Q_EMIT filesFailed(QString::fromStdString(opened.topics.error().text()));
        }
        if (opened.damage) {
            Q_EMIT archiveDamaged(QString::fromStdString(opened.damage->text()));
        }
    });
}

void TopicDirectory::readCapture(const QString& path) {
    m_cancelCapture.cancel();
    m_cancelCapture = CancelToken();
    ++m_captures;
    const auto last = std::make_shared<CapturedTopicsPiece>();
    whenPiecesCome(
        readCapturedTopics(path.toStdString(), m_context.registry(), m_cancelCapture, m_context.limits()), this,
        [this, path, last, cancel = m_cancelCapture](const CapturedTopicsPiece& piece) {
            *last = piece;
            // The progress that is shown is that of the latest.
            if (!cancel.isCancelled()) {
                Q_EMIT captureGrew(path, piece);
            }
        },
        [this, path, last, cancel = m_cancelCapture, open = m_listing] {
            --m_captures;
            if (!open.isCancelled()) {
                Q_EMIT captureRead(path, *last, cancel.isCancelled());
            }
        });
}

void TopicDirectory::closeFiles() {
    cancelCapture();
    std::exchange(m_listing, {}).cancel();
    m_fileTopics.clear();
}

void TopicDirectory::cancelCapture() {
    m_cancelCapture.cancel();
}

}  // namespace brokerscope
