#pragma once

#include "core/text/document_secrets.h"
#include "ui/models/base/pool_work.h"
#include "ui/models/message/record_list.h"
#include "ui/selection/selection_link.h"

#include <QWidget>

#include <memory>
#include <optional>
#include <vector>

class QCheckBox;
class QComboBox;
class QTableView;

namespace brokerscope {

class OpenDocument;
class ListPlaceholder;
class RecordTableModel;
class SegmentedControl;
class TitleBar;

// The records of a message as a table, of one record set at a time. Control records are
// hidden until they are asked for, and aborted ones can be hidden. A bar appears if it has more than their count.
// Joined to the other views by a SelectionLink: a chosen record is opened and selected there, and the other way round.
// Reads when it is first seen, on a thread of the pool. GUI thread.
class RecordsPane : public QWidget {
    Q_OBJECT

public:
    explicit RecordsPane(SelectionLink& link, QWidget* parent = nullptr);

    void setDocument(std::shared_ptr<OpenDocument> document);  // null: nothing
    // Selects a record by the path of its records field, the number of its batch there, and its own within that.
    void showRecord(const std::string& setPath, RecordList::Place place);
    QTableView& table() const { return *m_table; }
    RecordTableModel& model() const { return *m_model; }
    QCheckBox& controls() const { return *m_controls; }
    QCheckBox& hideAborted() const { return *m_hideAborted; }
    TitleBar& titleBar() const { return *m_bar; }

Q_SIGNALS:
    void recordOpened();                          // somebody wants to see the chosen record's bytes
    void recordTextChanged(const QString& text);  // the selected record in full; empty: none

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    struct Wanted {
        std::uint32_t entry = 0;
        std::uint32_t record = 0;
        bool isEntry = false;  // the batch or message itself
    };

    void setUpBar(TitleBar& bar);
    void fitToWidth();
    void findSets();
    void addSet(const NodeRef& set);
    void readSet(int set);
    void readRows(RecordList::Place around);
    void chooseSet(const NodeRef& wanted);
    void followSelection();
    void showChosenRow();
    MaskRecord maskOfSet() const;  // of the records that are shown
    RecordsOrigin originOfSet() const;
    void spanRemarks();
    void showList(std::shared_ptr<const RecordList> list);
    void showWhich();
    void showFacts();
    void chooseRecord();
    void selectWanted();
    void showChosen();
    QVariant wholeContent(const QModelIndex& cell) const;

    SelectionLink& m_link;
    std::shared_ptr<OpenDocument> m_document;
    std::vector<NodeRef> m_sets;
    bool m_isRead = true;
    bool m_isNarrow = false;
    bool m_hasChooserRow = false;
    bool m_isFollowing = false;  // the row is being set to what another view selected
    int m_set = -1;
    LatestWork m_reading;            // of that set
    std::optional<Wanted> m_wanted;  // being opened
    std::optional<Wanted> m_chosen;  // the row
    NodeRef m_record;                // that is shown in full
    TitleBar* m_bar;
    RecordTableModel* m_model;
    QTableView* m_table;
    ListPlaceholder* m_placeholder;
    QComboBox* m_chooser;
    SegmentedControl* m_form;
    QCheckBox* m_controls;
    QCheckBox* m_hideAborted;
};

}  // namespace brokerscope
