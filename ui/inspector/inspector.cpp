#include "ui/inspector/inspector.h"
#include "ui/inspector/repair_bar.h"

#include "ui/inspector/bytes_pane.h"
#include "ui/inspector/explanation_strip.h"
#include "ui/inspector/field_tree.h"
#include "ui/inspector/fields_and_bytes.h"
#include "ui/inspector/json_pane.h"
#include "ui/inspector/message_navigator.h"
#include "ui/inspector/records_pane.h"
#include "ui/inspector/search/find_bar.h"
#include "ui/models/message/open_document.h"
#include "ui/models/message/record_sets.h"
#include "ui/models/message/value_tree_model.h"
#include "ui/widgets/empty_page.h"
#include "ui/widgets/maximize_button.h"
#include "ui/widgets/segmented_control.h"
#include "ui/widgets/title_bar.h"

#include <QAction>
#include <QMenu>
#include <QStackedWidget>
#include <QVBoxLayout>

namespace brokerscope {

Inspector::Inspector(const SchemaRegistry& registry, QWidget* parent)
    : QWidget(parent)
    , m_registry(registry)
    , m_link(new SelectionLink(this))
    , m_model(new ValueTreeModel(FieldTexts(registry), this))
    , m_tree(new FieldTree(*m_model, *m_link))
    , m_bytes(new BytesPane(registry, *m_link))
    , m_json(new JsonPane)
    , m_records(new RecordsPane(*m_link))
    , m_navigator(new MessageNavigator(registry, *m_bytes, *m_link))
    , m_stack(new QStackedWidget)
    , m_switch(new SegmentedControl({tr("Tree"), tr("JSON"), tr("Records")}))
    , m_bar(new TitleBar)
    , m_empty(new EmptyPage({}, {}, tr("No message."), {})) {
    setUpViews();
    setUpActions();
    clear();
}

void Inspector::setUpViews() {
    m_stack->addWidget(new FieldsAndBytes(m_tree, *m_bytes));
    m_stack->widget(0)->setFocusProxy(m_tree);
    m_stack->addWidget(m_json);
    m_stack->addWidget(m_records);
    m_stack->addWidget(m_empty);
    m_empty->setAutoFillBackground(true);
    m_empty->setBackgroundRole(QPalette::Base);
    m_bar->addAfter(m_switch);
    m_bar->addAfter(new MaximizeButton(*this));
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_bar);
    m_repairs = new RepairBar(m_registry, *this);
    layout->addWidget(m_repairs);
    layout->addWidget(m_stack, 1);
    layout->addWidget(&m_bytes->strip());
    m_bytes->strip().show();
    m_switch->setAccessibleName(tr("Message view"));
    connect(m_switch, &SegmentedControl::currentIndexChanged, this, [this] {
        updateShownPage();
        Q_EMIT pathHovered({});  // what was under the mouse is no longer seen
    });
    connect(m_bytes, &BytesPane::pathHovered, this, &Inspector::pathHovered);
    connect(m_bytes, &BytesPane::saved, this, &Inspector::pathHovered);
    connect(m_tree, &FieldTree::saveWanted, m_bytes, &BytesPane::saveBytes);
    connect(m_records, &RecordsPane::recordOpened, this, [this] { setView(View::TreeAndHex); });
    connect(m_records, &RecordsPane::recordTextChanged, &m_bytes->strip(), &ExplanationStrip::setRecordText);
    connect(m_navigator, &MessageNavigator::bytesWanted, this, [this] {
        if (isAncestorOf(m_bytes)) {
            setView(View::TreeAndHex);
        }
    });
    connect(&m_navigator->findBar(), &FindBar::closed, this, &Inspector::focusView);
}

void Inspector::setUpActions() {
    m_tree->addActions(m_navigator->actions());
    m_firstError = new QAction(tr("Go to first error"), this);
    m_firstError->setEnabled(false);
    connect(m_firstError, &QAction::triggered, this, &Inspector::goToFirstError);
    m_tree->addAction(m_firstError);
    m_bytes->addAction(m_firstError);
    connect(m_bar, &TitleBar::statusClicked, this, &Inspector::goToFirstError);
    connect(m_repairs, &RepairBar::faultShown, this, &Inspector::updateFirstError);
    m_secrets = new QAction(tr("Show secrets"), this);
    m_secrets->setCheckable(true);
    m_secrets->setToolTip(
        tr("Reveal passwords and other secrets, which are otherwise masked in views and copied text"));
    connect(m_secrets, &QAction::toggled, this, &Inspector::showSecrets);
    m_tree->addAction(m_secrets);
    m_bytes->addAction(m_secrets);
}

NodeRef Inspector::firstError() const {
    if (document() == nullptr) {
        return {};
    }
    if (!document()->errors().empty()) {
        return document()->errors().front();
    }
    const auto& remarks = tree()->diagnostics;
    const auto found = std::find_if(remarks.begin(), remarks.end(), [](const NodeDiagnostic& remark) {
        return remark.diagnostic.severity == Severity::Error;
    });
    return found == remarks.end() ? NodeRef() : document()->nodeAt(BufferId::Main, found->diagnostic.span.offset);
}

void Inspector::updateFirstError() {
    const bool hasError = m_repairs->hasFault() || firstError().isValid();
    m_firstError->setEnabled(hasError);
    m_bar->setStatusAction(hasError ? tr("Go to first error") : QString());
}

void Inspector::goToFirstError() {
    if (m_repairs->hasFault()) {
        setView(View::TreeAndHex);
        m_repairs->selectFault();
    } else if (const NodeRef error = firstError(); error.isValid()) {
        setView(View::TreeAndHex);
        m_link->select(document()->linkedTo(error), this);
    }
}

void Inspector::showSecrets(bool shown) {
    m_secrets->setChecked(shown);
    if (document() != nullptr) {
        document()->showSecrets(shown);
        Q_EMIT shownChanged();
    }
}

bool Inspector::showsSecrets() const {
    return m_secrets->isChecked();
}

void Inspector::setDocument(std::shared_ptr<OpenDocument> document) {
    const LinkedSelection before = m_link->selection();
    if (document != nullptr) {
        document->showSecrets(showsSecrets());
    }
    m_tree->showDocument(document);
    m_bytes->setDocument(document);
    m_json->setDocument(document);
    m_records->setDocument(document);
    // The same place in the next message stays selected; what it lacks is forgotten.
    const NodeRef same = document != nullptr ? document->nodeOf(before) : NodeRef();
    if (same.isValid()) {
        m_link->select(document->linkedTo(same), this);
    } else if (!before.isEmpty()) {
        m_link->clear(this);
    }
    m_repairs->followDocument();
    updateFirstError();
    updateShownPage();
}

const std::shared_ptr<OpenDocument>& Inspector::document() const {
    return m_model->document();
}

std::shared_ptr<const ValueTree> Inspector::tree() const {
    return m_model->tree();
}

void Inspector::clear() {
    setDocument(nullptr);
    m_link->clear(this);
}

void Inspector::setNames(const EntityNames& names) {
    m_model->setTexts(FieldTexts(m_registry, names));
    m_navigator->findBar().setTexts(FieldTexts(m_registry, names));
}

void Inspector::setEmptyText(const QString& text) {
    m_empty->setNextStep(text);
}

void Inspector::setView(View view) {
    m_switch->setCurrentIndex(static_cast<int>(m_order.indexOf(view)));
}

Inspector::View Inspector::view() const {
    return m_order.value(m_switch->currentIndex());
}

void Inspector::updateShownPage() {
    const bool hasRecords = tree() != nullptr && mayHoldRecords(*tree());
    const bool lacksView = view() == View::Records && !hasRecords;
    const int shown = static_cast<int>(lacksView ? View::TreeAndHex : view());
    m_stack->setCurrentIndex(tree() == nullptr && view() != m_keptView ? m_stack->indexOf(m_empty) : shown);
    m_switch->setEnabled(tree() != nullptr || m_keptView);
    m_switch->setItemEnabled(static_cast<int>(m_order.indexOf(View::Records)), hasRecords);
    Q_EMIT shownChanged();
}

Inspector::View Inspector::addView(const QString& name, QWidget* view, std::optional<View> before) {
    const int place = m_stack->insertWidget(m_stack->indexOf(m_empty), view);
    const qsizetype position = before ? m_order.indexOf(*before) : m_order.size();
    QStringList names = m_switch->items();
    names.insert(position, name);
    m_order.insert(position, static_cast<View>(place));
    m_switch->setItems(names);
    updateShownPage();
    return static_cast<View>(place);
}

void Inspector::addBelowTitle(QWidget* widget) {
    static_cast<QVBoxLayout*>(layout())->insertWidget(1, widget);
}

void Inspector::keepWithoutMessage(View view) {
    m_keptView = view;
    updateShownPage();
}

void Inspector::goToPath(const QString& path) {
    const QModelIndex index = m_model->indexOfPath(path);
    if (index.isValid()) {
        m_link->select(m_model->selectionOf(index), this);
    }
}

void Inspector::focusView() {
    m_stack->currentWidget()->setFocus(Qt::ShortcutFocusReason);
}

void Inspector::showNextView() {
    int next = m_switch->currentIndex() + 1;
    while (next < m_order.size() && !m_switch->isItemEnabled(next)) {
        ++next;
    }
    m_switch->setCurrentIndex(next < m_order.size() ? next : 0);
}

}  // namespace brokerscope
