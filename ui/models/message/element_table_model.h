#pragma once

#include "core/text/exchanges/table_rows.h"
#include "ui/models/base/field_texts.h"
#include "ui/models/base/pool_work.h"

#include <QAbstractTableModel>

namespace brokerscope {

// The rows of a MessageTable. It is built, filtered and sorted on the thread pool, and the model is reset with each
// result. GUI thread. The registry must outlive the work of the pool.
class ElementTableModel : public QAbstractTableModel {
    Q_OBJECT

public:
    explicit ElementTableModel(const SchemaRegistry& registry, QObject* parent = nullptr)
        : QAbstractTableModel(parent), m_text{&registry} {}

    // `body` may be invalid; a `path` that it lacks selects the default rows.
    void show(const NodeRef& body, const std::string& path, bool showsSecrets);
    void setNames(const EntityNames& names);
    void setMarks(QHash<QString, bool> marks);  // by path: whether the field has the expected value
    void setFilter(const QString& text);
    void sort(int column, Qt::SortOrder order) override;  // by name, so it also applies to later messages

    bool isBusy() const { return m_work.isRunning(); }
    const MessageTable* table() const { return m_shown.table.get(); }   // null: there is none
    const QString& filterError() const { return m_shown.filterError; }  // all rows are shown then
    int sortColumn() const { return m_shown.sortColumn; }               // -1: none
    NodeRef node(const QModelIndex& index) const;
    // Makes the text of these rows as they are now, on any thread.
    std::function<QString()> delimited(const std::vector<int>& rows, char separator) const;

    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role = Qt::DisplayRole) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role = Qt::DisplayRole) const override;

private:
    struct Query {
        NodeRef body;
        std::string path;
        std::string filter;
        std::string sortColumn;
        bool isDescending = false;
    };
    struct Rows {
        std::shared_ptr<const MessageTable> table;
        std::vector<std::size_t> order;
        QString filterError;
        int sortColumn = -1;
    };

    static Rows run(const Query& query, std::shared_ptr<const MessageTable> table, const CellText& text,
                    const CancelToken& cancel);
    void update();
    void setRows(Rows rows);

    CellText m_text;
    Query m_query;
    Rows m_shown;
    QHash<QString, bool> m_marks;
    LatestWork m_work;
};

}  // namespace brokerscope
