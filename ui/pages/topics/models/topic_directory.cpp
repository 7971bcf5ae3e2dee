#include "ui/pages/topics/models/topic_directory.h"

#include "core/capture/capture_paths.h"
#include "core/input/input_path.h"
#include "core/schema/api_keys.h"
#include "core/topic_files/file_metadata.h"
#include "core/topology/node_values.h"
#include "ui/models/base/pool_work.h"
#include "ui/pages/topics/models/topic_sources.h"

#include <QDir>
#include <QFileInfo>

#include <filesystem>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::int16_t kDescribeLogDirsKey = 35;
constexpr std::int16_t kListTransactionsKey = 66;

QString transactionIn(const std::shared_ptr<const ValueTree>& answer, std::int64_t producerId) {
    const NodeRef body = answer != nullptr ? bodyOf(answer) : NodeRef();
    if (body.isValid()) {
        for (const NodeRef& state : elementsField(body, "transactionStates")) {
            if (integerField(state, "producerId", -1) == producerId) {
                return QString::fromStdString(textField(state, "transactionalId").value_or(std::string()));
            }
        }
    }
    return {};
}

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
    m_transactions.clear();
    m_hasAsked = false;
    m_isFirstPass = true;
}

void TopicDirectory::refreshSizes() {
    m_hasAsked = false;
    askSizes();
}

void TopicDirectory::askSizes() {
    if (m_snapshot != nullptr && !m_snapshot->fromController && !std::exchange(m_hasAsked, true)) {
        askSizesOf(0, std::make_shared<TopicSizes>());
    }
}

void TopicDirectory::ask(std::size_t broker, std::int16_t apiKey, std::string body,
                         std::function<void(const std::shared_ptr<const ValueTree>& answer)> take) {
    SendRequest request;
    request.isInternal = true;
    request.apiKey = apiKey;
    request.body = JsonBody{std::move(body)};
    request.target.kind = TargetKind::Broker;
    request.target.brokerId = m_snapshot->brokers[broker].id;
    whenDone(m_workbench.send(std::move(request)), this,
             [this, asked = m_cluster, take = std::move(take)](const Result<SendResult>& result) {
                 if (asked == m_cluster) {
                     take(result ? result->response : nullptr);
                 }
             });
}

// At first each broker's are told as they come, later all together: what is shown does not go meanwhile.
void TopicDirectory::askSizesOf(std::size_t broker, const std::shared_ptr<const TopicSizes>& before) {
    const bool isEnd = broker >= m_snapshot->brokers.size();
    if (isEnd || m_isFirstPass) {
        m_sizes = *before;
        Q_EMIT sizesCame(m_sizes);
    }
    if (isEnd) {
        m_isFirstPass = false;
        return;
    }
    ask(broker, kDescribeLogDirsKey, R"({"topics":null})",
        [this, broker, before](const std::shared_ptr<const ValueTree>& answer) {
            const auto adding = onPool([before, answer] {
                auto sizes = std::make_shared<TopicSizes>(*before);
                if (answer != nullptr) {
                    sizes->add(bodyOf(answer));
                }
                return std::shared_ptr<const TopicSizes>(std::move(sizes));
            });
            whenDone(adding, this, [this, broker, asked = m_cluster](const std::shared_ptr<const TopicSizes>& sizes) {
                if (asked == m_cluster) {
                    askSizesOf(broker + 1, sizes);
                }
            });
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
    ask(broker, kListTransactionsKey, fmt::format(R"({{"stateFilters":[],"producerIdFilters":[{}]}})", producerId),
        [this, broker, producerId](const std::shared_ptr<const ValueTree>& answer) {
            const QString id = transactionIn(answer, producerId);
            if (id.isEmpty()) {
                askTransactionOf(broker + 1, producerId);
                return;
            }
            m_transactions[producerId] = id;
            Q_EMIT transactionNamed();
        });
}

struct TopicDirectory::HangingAsking {
    std::shared_ptr<HangingProducers> search;
    std::vector<StateQuestion> questions;
    std::size_t next = 0;
    ToldState told;
};

void TopicDirectory::askGroups() {
    const auto report = [this](const std::shared_ptr<const ValueTree>& response) {
        QStringList groups;
        for (const NodeRef& group :
             response != nullptr ? elementsField(bodyOf(response), "groups") : std::vector<NodeRef>()) {
            groups.append(QString::fromStdString(textField(group, "groupId").value_or("")));
        }
        Q_EMIT groupsListed(groups);
    };
    for (std::size_t broker = 0; m_snapshot != nullptr && broker < m_snapshot->brokers.size(); ++broker) {
        ask(broker, api_key::kListGroups, "{}", report);
    }
}

void TopicDirectory::askHanging() {
    if (m_snapshot == nullptr || m_snapshot->fromController) {
        return;
    }
    const auto asking = std::make_shared<HangingAsking>();
    asking->search = std::make_shared<HangingProducers>(*m_snapshot);
    asking->questions = HangingProducers::questions(*m_snapshot, asking->search);
    askNext(asking);
}

// One after the other: the order of the questions counts.
void TopicDirectory::askNext(const std::shared_ptr<HangingAsking>& asking) {
    if (asking->next == asking->questions.size()) {
        QStringList problems;
        for (const std::string& sentence : asking->told.unanswered()) {
            problems.append(QString::fromStdString(sentence));
        }
        Q_EMIT hangingFound({asking->search->found(), problems.join(QStringLiteral("; "))});
        return;
    }
    // A refresh brings another snapshot of the same cluster.
    whenDone(m_workbench.send(std::move(asking->questions[asking->next].request)), this,
             [this, asking, asked = m_snapshot->answeredBy](const Result<SendResult>& result) {
                 if (m_snapshot != nullptr && m_snapshot->answeredBy == asked) {
                     takeAnswer(m_context.registry(), asking->questions[asking->next++], result, asking->told);
                     askNext(asking);
                 }
             });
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
