#include "ui/pages/topics/models/topic_list_model.h"

#include "core/investigation/topic_files/state_segments.h"
#include "core/workbench/topics/metadata_log_reading.h"
#include "ui/models/base/value_format.h"
#include "ui/parts/exchanges/exchange_texts.h"

#include <algorithm>
#include <set>

namespace brokerscope {
namespace {

std::vector<TableColumn<const ListedTopic*>> topicListColumns() {
    const auto sortedBy = [](auto key) {
        return [key](const ListedTopic* topic, int role) {
            return role == TopicListModel::SortRole ? QVariant(key(topic)) : QVariant();
        };
    };
    const auto name = [](const ListedTopic* topic) { return topic->name; };
    const auto partitions = [](const ListedTopic* topic) { return QString::number(topic->partitions); };
    const auto size = [](const ListedTopic* topic) {
        return topic->bytes < 0 ? QString() : bytesCountText(static_cast<std::uint64_t>(topic->bytes));
    };
    // The largest come first.
    return {
        {"name", TopicListModel::tr("Name"), name, false, {}, sortedBy(name)},
        {"partitions", TopicListModel::tr("Partitions"), partitions, true, {}, sortedBy([](const ListedTopic* topic) {
             return -topic->partitions;
         })},
        {"size", TopicListModel::tr("Size"), size, true, {}, sortedBy([](const ListedTopic* topic) {
             return -qlonglong{topic->bytes};
         })}};
}

QString topicTip(const ListedTopic& topic) {
    QString tip = topic.name + u'\n' +
                  countText(static_cast<std::uint64_t>(topic.partitions), TopicListModel::tr("partition"),
                            TopicListModel::tr("partitions"));
    if (topic.isInternal) {
        tip += TopicListModel::tr("\ninternal topic: records are decoded");
    }
    if (topic.origin() == TopicOrigin::Files) {
        tip += TopicListModel::tr("\nfrom %1").arg(topic.path());
    } else if (topic.origin() == TopicOrigin::Capture) {
        tip += TopicListModel::tr("\nrecords from the exchanges in %1").arg(topic.path());
    }
    return tip;
}

// A log that begins behind a snapshot goes on from that.
std::vector<TopicSegment> segmentsWithBeginning(const FileTopic& topic) {
    if (topic.checkpoints.empty() || topic.segments.empty() || topic.segments.front().offset == 0) {
        return topic.segments;
    }
    return segmentsOfState(topic, {}, {}, StateBeginning::WholeLog);
}

}  // namespace

QString ListedTopic::path() const {
    if (captured != nullptr) {
        return QString::fromStdString(captured->path);
    }
    return opened;
}

std::map<std::int64_t, std::int64_t> ListedTopic::bytesByPartition() const {
    auto sizes = bytesOnBrokers;
    for (const TopicSegment& segment : segments) {
        sizes[segment.partition] += static_cast<std::int64_t>(segment.size);
    }
    if (captured != nullptr) {
        for (const CapturedPartition& partition : captured->partitions) {
            sizes[partition.partition] = static_cast<std::int64_t>(partition.bytes);
        }
    }
    return sizes;
}

std::vector<int> ListedTopic::partitionNumbers() const {
    std::set<int> numbers;
    for (int i = 0; isOfCluster() && i < partitions; ++i) {
        numbers.insert(i);
    }
    for (const TopicSegment& segment : segments) {
        numbers.insert(segment.partition);
    }
    if (captured != nullptr) {
        for (const CapturedPartition& partition : captured->partitions) {
            numbers.insert(partition.partition);
        }
    }
    return {numbers.begin(), numbers.end()};
}

TopicListModel::TopicListModel(QObject* parent) : ColumnModel(topicListColumns(), parent) {}

void TopicListModel::setCluster(const ClusterSnapshot* snapshot) {
    beginResetModel();
    std::erase_if(m_topics, [](const ListedTopic& topic) { return topic.isOfCluster(); });
    if (snapshot != nullptr) {
        for (const TopicInfo& topic : snapshot->topics) {
            m_topics.push_back({QString::fromStdString(topic.name), static_cast<int>(topic.partitions.size()), -1,
                                topic.internal || topic.name.starts_with("__")});
        }
        // To brokers it is no topic.
        m_topics.push_back({QString::fromLatin1(kMetadataTopic.data(), kMetadataTopic.size()), 1, -1, true});
    }
    endResetModel();
}

void TopicListModel::setSizes(const TopicSizes& sizes) {
    for (ListedTopic& topic : m_topics) {
        if (topic.isOfCluster()) {
            topic.bytes = sizes.bytes(topic.name.toStdString());
            topic.bytesOnBrokers = sizes.bytesByPartition(topic.name.toStdString());
        }
    }
    if (!m_topics.empty()) {
        Q_EMIT dataChanged(index(0, SizeColumn), index(rowCount() - 1, SizeColumn));
    }
}

void TopicListModel::clear() {
    beginResetModel();
    m_topics.clear();
    endResetModel();
}

void TopicListModel::addFiles(const QString& path, const std::vector<FileTopic>& topics) {
    beginResetModel();
    std::erase_if(m_topics,
                  [&path](const ListedTopic& one) { return one.origin() == TopicOrigin::Files && one.opened == path; });
    for (const FileTopic& topic : topics) {
        m_topics.push_back({QString::fromStdString(topic.topic), topic.partitions,
                            static_cast<std::int64_t>(topic.bytes), topic.topic.starts_with("__"),
                            segmentsWithBeginning(topic), path});
    }
    endResetModel();
}

void TopicListModel::addCaptured(const std::vector<SharedCapturedTopic>& topics) {
    if (topics.empty()) {
        return;
    }
    beginResetModel();
    std::erase_if(m_topics, [&](const ListedTopic& one) {
        return one.captured != nullptr && one.captured->path == topics.front()->path;
    });
    for (const SharedCapturedTopic& topic : topics) {
        m_topics.push_back({QString::fromStdString(topic->topic),
                            static_cast<int>(topic->partitions.size()),
                            static_cast<std::int64_t>(topic->bytes),
                            topic->topic.starts_with("__"),
                            {},
                            {},
                            topic});
    }
    endResetModel();
}

const ListedTopic* TopicListModel::topic(const QModelIndex& index) const {
    return index.isValid() && index.row() < rowCount() ? &m_topics[static_cast<std::size_t>(index.row())] : nullptr;
}

QModelIndex TopicListModel::indexOf(const QString& name, TopicOrigin origin, const QString& path) const {
    const auto found = std::ranges::find_if(m_topics, [&](const ListedTopic& topic) {
        return topic.name == name && topic.origin() == origin && (path.isEmpty() || topic.path() == path);
    });
    return found == m_topics.end() ? QModelIndex() : index(static_cast<int>(found - m_topics.begin()), 0);
}

QVariant TopicListModel::rowData(const ListedTopic* const& topic, int role) const {
    if (role == InternalRole) {
        return topic->isInternal;
    }
    return role == Qt::ToolTipRole || role == Qt::AccessibleDescriptionRole ? topicTip(*topic) : QVariant();
}

bool TopicFilterModel::lessThan(const QModelIndex& left, const QModelIndex& right) const {
    const auto section = [this](const QModelIndex& index) {
        const ListedTopic& topic = *static_cast<const TopicListModel*>(sourceModel())->topic(index);
        return std::pair(!topic.isInternal, topic.name == QLatin1String(kMetadataTopic.data(), kMetadataTopic.size()));
    };
    return section(left) != section(right) ? section(left) < section(right)
                                           : QSortFilterProxyModel::lessThan(left, right);
}

TopicFilterModel::TopicFilterModel(QObject* parent) : QSortFilterProxyModel(parent) {
    setSortRole(TopicListModel::SortRole);
    setFilterCaseSensitivity(Qt::CaseInsensitive);
    setFilterKeyColumn(TopicListModel::NameColumn);
    setSortLocaleAware(false);
}

}  // namespace brokerscope
