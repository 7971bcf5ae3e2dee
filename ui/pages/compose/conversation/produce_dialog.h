#pragma once

#include "core/exchange/brokers/cluster_snapshot.h"
#include "ui/pages/compose/request/payload_editor.h"

#include "core/records/writing/partitioner.h"
#include "ui/models/draft/draft_model.h"
#include "ui/widgets/status_kind.h"
#include <QDialog>
#include <QJsonObject>

class QComboBox;

namespace brokerscope {

class DraftTree;

// Asks for one record: its key, headers, value and partition. It sends nothing, and deletes itself when it is closed.
// GUI thread.
class ProduceDialog : public QDialog {
    Q_OBJECT

public:
    // The context has the cluster's payload settings, and the topic has partitions. `original` is copied; null: a new
    // record. A `partition` that the topic lacks, such as -1, leaves the choice to the key.
    ProduceDialog(const ReadingContext& context, TopicInfo topic, int partition, const NewRecord* original,
                  QWidget* parent);

    ~ProduceDialog() override;

    // If it is not known, a record with a key needs a selected partition.
    void setPartitioner(PartitionerChoice partitioner);
    MessageBar& messages() const { return *m_messages; }
    void accept() override;  // stays open if the input cannot be encoded

Q_SIGNALS:
    void composed(const QJsonObject& body);  // of a Produce request, with the fields of all versions

private:
    void setUpPartitions(int partition);
    QWidget* makeHeaders(const ReadingContext& context);
    QWidget* makeButtons();
    void askForPartition(StatusKind kind);
    void finish(const PayloadEditor::Bytes& key, const PayloadEditor::Bytes& value);

    TopicInfo m_topic;
    PartitionerChoice m_partitioner;
    DraftModel m_draft;  // a Produce request with one record, of which the dialog shows the headers
    DraftTree* m_headers = nullptr;
    QComboBox* m_partition;
    MessageBar* m_messages;
    PayloadEditor* m_key = nullptr;
    PayloadEditor* m_value = nullptr;
};

}  // namespace brokerscope
