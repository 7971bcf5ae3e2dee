#include "ui/pages/compose/request/request_pane.h"

#include "core/codec/frame_size.h"
#include "core/codec/masked_requests.h"
#include "core/exchange/frame_fault.h"
#include "core/requests/files/request_secrets.h"
#include "core/value/overlay_values.h"
#include "core/workbench/raw_request.h"
#include "ui/forms/draft_form.h"
#include "ui/forms/draft_json_view.h"
#include "ui/forms/json_editor.h"
#include "ui/hexview/hex_view.h"
#include "ui/inspector/bytes_pane.h"
#include "ui/inspector/change_marks.h"
#include "ui/inspector/field_tree.h"
#include "ui/inspector/message_navigator.h"
#include "ui/inspector/search/find_bar.h"
#include "ui/models/base/value_format.h"
#include "ui/models/draft/embedded_values.h"
#include "ui/models/message/open_document.h"
#include "ui/models/message/record_sets.h"
#include "ui/models/message/value_tree_model.h"
#include "ui/pages/compose/request/frame_reading.h"
#include "ui/pages/compose/request/payload_dialog.h"
#include "ui/parts/exchanges/titled_panel.h"
#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/widgets/maximize_button.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/segmented_control.h"
#include "ui/widgets/tables/row_keys.h"

#include <QAction>
#include <QHBoxLayout>
#include <QPushButton>
#include <QStackedWidget>
#include <QToolButton>

namespace brokerscope {

namespace {

enum Mode : int { FormMode, JsonMode, BytesMode };
constexpr int kMinRequestWidth = 260;  // whatever its title holds, so that the window fits a small screen

}  // namespace

RequestPane::RequestPane(const ReadingContext& context, DraftModel& draft, QWidget* parent)
    : QWidget(parent)
    , m_context(context)
    , m_draft(draft)
    , m_form(new DraftForm(draft, this))
    , m_json(new DraftJsonView(draft, this))
    , m_readModel(new ValueTreeModel(FieldTexts(context.registry()), this))
    , m_read(new FieldTree(*m_readModel, m_link, this))
    , m_left(new QStackedWidget(this))
    , m_mode(new SegmentedControl({tr("Form"), tr("JSON"), tr("Bytes")}, this))
    , m_bytes(new BytesPane(context.registry(), m_link, this))
    , m_navigator(new MessageNavigator(context.registry(), *m_bytes, m_link))
    , m_messages(new MessageBar(this)) {
    draft.context().document = [context] { return context.document(); };
    setUpLeft();
    setUpSecrets();
    setUpBytes();
    setUpByteEditing();
    setMinimumWidth(kMinRequestWidth);
    m_leftPanel->addToTitle(new MaximizeButton(*this));
    m_bytesBox = new QWidget(this);
    auto* boxLayout = new QVBoxLayout(m_bytesBox);
    boxLayout->setContentsMargins(0, 0, 0, 0);
    boxLayout->setSpacing(0);
    boxLayout->addWidget(m_bytes, 1);
    boxLayout->addWidget(m_byteTools);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Spacing / 2);
    layout->addWidget(m_messages);
    layout->addWidget(m_leftPanel, 1);
}

void RequestPane::setUpLeft() {
    m_left->addWidget(m_form);
    m_left->addWidget(m_json);
    m_left->addWidget(m_read);
    m_leftPanel = new TitledPanel(tr("Request"), m_left, this);
    auto* allRows = new QToolButton(this);
    allRows->setAutoRaise(true);
    allRows->setDefaultAction(m_form->view()->actions().constFirst());
    m_leftPanel->addToTitle(allRows);
    m_form->view()->setHeaderHidden(true);
    m_leftPanel->addToTitle(m_mode);
    m_mode->setAccessibleName(tr("Edit mode"));
    connect(m_mode, &SegmentedControl::currentIndexChanged, this,
            [this](int mode) { mode == BytesMode ? setEditingBytes(true) : setShowingJson(mode == JsonMode); });
    connect(&m_draft, &DraftModel::draftChanged, this, &RequestPane::showInvalidInput);
    connect(&m_draft, &DraftModel::stepped, this, &RequestPane::followStep);
    connect(&m_draft, &DraftModel::draftChanged, this, &RequestPane::showPreview);
    connect(&m_draft, &DraftModel::versionChanged, this, &RequestPane::showPreview);
    connect(&m_draft, &QAbstractItemModel::modelReset, this, &RequestPane::showPreview);
    connect(m_form, &DraftForm::rowSelected, this,
            [this](const NodeRef& node) { m_link.select(selectionOfRow(node), m_form); });
    connect(m_form, &DraftForm::rowHovered, this,
            [this](const NodeRef& node) { m_link.hover(selectionOfRow(node), m_form); });
    connect(m_form, &DraftForm::blobEditorRequested, this,
            [this](const QModelIndex& cell) { openPayloadDialog(m_context.ofCluster(), m_draft, cell, this); });
}

void RequestPane::setUpSecrets() {
    m_secrets = new QToolButton(this);
    m_secrets->setIcon(icon(QStringLiteral("lock")));
    m_secrets->setText(tr("Show secrets"));
    m_secrets->setAutoRaise(true);
    m_secrets->setCheckable(true);
    m_secrets->setToolTip(tr("Passwords and other secrets are masked except while their field is being edited"));
    m_leftPanel->addToTitle(m_secrets);
    m_secrets->hide();
    connect(m_secrets, &QToolButton::clicked, &m_draft, &DraftModel::showSecrets);
    connect(&m_draft, &DraftModel::secretsShown, this, [this] {
        updateSecretsButton();
        if (m_bytes->document() != nullptr) {
            m_bytes->document()->showSecrets(m_draft.showsSecrets());
        }
    });
}

// Whether there is one now would take a look at the whole request, with every key.
void RequestPane::updateSecretsButton() {
    const bool mayHold = isEditingBytes() ? mayHoldSecrets(*m_frameTree) || !m_stray.empty()
                                          : !m_draft.isEmpty() && mayHoldSecrets(*m_draft.body().spec);
    m_secrets->setVisible(mayHold || m_draft.showsSecrets());
    m_secrets->setChecked(m_draft.showsSecrets());
    m_secrets->setText(m_draft.showsSecrets() ? tr("Hide secrets") : tr("Show secrets"));
}

std::vector<ByteBuffer> RequestPane::secretsOfForm() const {
    if (m_draft.preview() == nullptr || !mayHoldSecrets(*m_draft.body().spec)) {
        return {};
    }
    return secretsOf({.version = static_cast<std::int16_t>(m_draft.version()),
                      .header = {},
                      .body = m_draft.body().clone(),
                      .raw = {}},
                     m_context.registry());
}

std::vector<ByteBuffer> RequestPane::secretsAstray() const {
    return m_stray.empty() ? std::vector<ByteBuffer>() : secretsOfForm();
}

// Null: nothing is shown.
void RequestPane::showDocument(const std::shared_ptr<OpenDocument>& document) {
    if (document != nullptr) {
        document->showSecrets(m_draft.showsSecrets());
        document->hideAlso(m_stray);
    }
    if (isEditingBytes()) {
        m_read->showDocument(document);
    }
    m_bytes->setDocument(document);
    m_leftPanel->setTitle(m_draft.isResponse() ? tr("Response") : tr("Request"));
    m_leftPanel->setRemark({});
    updateSecretsButton();
}

LinkedSelection RequestPane::selectionOfRow(const NodeRef& node) const {
    if (!node.isValid()) {
        return {};
    }
    const LinkedSelection linked = m_draft.document()->linkedTo(node);
    return linked.isEmpty() ? LinkedSelection{node.span(), std::nullopt} : linked;
}

void RequestPane::setUpBytes() {
    m_bytes->setTitle(tr("Request bytes"));
    connect(m_bytes, &BytesPane::pathHovered, this, &RequestPane::pathHovered);
    connect(m_bytes, &BytesPane::saved, this, &RequestPane::pathHovered);
    connect(&m_bytes->hexView(), &HexView::byteEdited, this, &RequestPane::replaceByte);
    connect(&m_bytes->hexView(), &HexView::editingWanted, this, [this] { setEditingBytes(true); });
    connect(&m_link, &SelectionLink::selectionChanged, this, &RequestPane::followLink);
    connect(&m_navigator->findBar(), &FindBar::closed, m_bytes, [this] { m_bytes->hexView().setFocus(); });
    m_read->addActions(m_navigator->actions());
}

bool RequestPane::isKeyboardInBytes() const {
    const QWidget* focused = window()->focusWidget();
    return focused == m_read || m_bytes->isAncestorOf(focused) || m_navigator->findBar().isAncestorOf(focused);
}

void RequestPane::setUpByteEditing() {
    m_byteTools = new QWidget(this);
    auto* layout = new QHBoxLayout(m_byteTools);
    layout->setContentsMargins(Metrics::Margin, Metrics::Spacing / 2, Metrics::Margin, Metrics::Spacing / 2);
    const auto add = [this, layout](const QString& text, const QString& iconName, std::optional<RowCommand> command,
                                    void (RequestPane::*handler)()) {
        auto* button = new QPushButton(icon(iconName), text, m_byteTools);
        button->setToolTip(text);
        connect(button, &QPushButton::clicked, this, handler);
        layout->addWidget(button);
        if (command) {
            auto* action = new QAction(text, m_bytes);
            connect(action, &QAction::changed, button, [button, action] { button->setToolTip(action->toolTip()); });
            RowKeys::follow(*action, *command, *m_bytes);
            action->setShortcutContext(Qt::WidgetWithChildrenShortcut);
            connect(action, &QAction::triggered, this, handler);
            action->setEnabled(false);
            connect(this, &RequestPane::editingBytesChanged, action, &QAction::setEnabled);
            m_bytes->addAction(action);
        }
        return button;
    };
    add(tr("Insert byte"), QStringLiteral("add"), RowCommand::Add, &RequestPane::insertByte);
    add(tr("Delete bytes"), QStringLiteral("delete"), RowCommand::Remove, &RequestPane::deleteBytes);
    add(tr("Set size prefix"), QStringLiteral("bytes"), {}, &RequestPane::setSizePrefix);
    m_fixCrc = add(tr("Fix CRC"), QStringLiteral("warning"), {}, &RequestPane::fixCrcs);
    m_fixCrc->setToolTip(tr("The checksum of a record batch does not match its bytes. Write the right one"));
    layout->addStretch(1);
    m_byteTools->hide();
}

void RequestPane::setEditingBytes(bool editing) {
    if (editing == isEditingBytes() || (editing && !mayLeaveEditor())) {
        return;
    }
    if (editing) {
        showBytes(decoded(frame()));
    } else {
        leaveBytes();
    }
}

// Another view would show the previous value in place of invalid input.
bool RequestPane::mayLeaveEditor() {
    const InvalidFields invalid = m_draft.invalidFields();
    if (invalid.isEmpty()) {
        return true;
    }
    showForm();
    const QString& path = invalid.front().path;
    MessageBar& bar = path.isEmpty() ? m_json->messages() : *m_messages;
    bar.showMessage(path.isEmpty() ? StatusKind::Error : StatusKind::Warning,
                    path.isEmpty() ? invalid.front().input.reason : tr("Invalid value for %1.").arg(path),
                    tr("Correct or discard it before switching views."));
    connect(bar.addAction(tr("Discard invalid input")), &QPushButton::clicked, this,
            [this] { m_draft.adopt(m_draft.writtenHeader().clone(), m_draft.body().clone(), m_draft.version()); });
    return false;
}

// Undo, or the draft of another API, may bring back invalid input of the view that is hidden.
void RequestPane::showInvalidInput() {
    const InvalidFields invalid = m_draft.invalidFields();
    if (invalid.isEmpty() && !isEditingBytes()) {
        m_messages->clear();
    } else if (!invalid.isEmpty() && m_wantsJson != invalid.front().path.isEmpty()) {
        m_wantsJson = !m_wantsJson;
        showForm();
    }
}

void RequestPane::setShowingJson(bool showing) {
    if (showing != m_wantsJson && !mayLeaveEditor()) {
        return;
    }
    m_wantsJson = showing;
    isEditingBytes() ? leaveBytes() : showForm();
}

bool RequestPane::isShowingJson() const {
    return m_wantsJson && !isEditingBytes();
}

void RequestPane::followStep() {
    if (const auto& bytes = m_draft.editedBytes()) {
        showBytes(decoded(*bytes));
    } else if (isEditingBytes()) {
        showForm();
    }
}

bool RequestPane::hasOwnBytes() const {
    const auto preview = m_draft.preview();
    return isEditingBytes() && (preview == nullptr || *preview->bytes != *m_frame);
}

void RequestPane::leaveBytes() {
    if (!hasOwnBytes()) {
        dropBytes();
        return;
    }
    FrameReading reading = readFrame(m_context.registry(), m_frameTree, m_draft);
    if (reading.loss.isEmpty()) {
        takeOver(std::move(reading));
    } else {
        ask(reading);
    }
}

void RequestPane::takeOver(FrameReading reading) {
    showForm();
    const bool isSameApi = !m_draft.isEmpty() && m_draft.body().spec->apiKey.value_or(-1) == reading.apiKey;
    if (isSameApi) {
        m_draft.adopt(std::move(reading.drafts->header), std::move(reading.drafts->body), reading.version);
    } else {
        Q_EMIT otherRequestRead(reading.apiKey, reading.version,
                                std::make_shared<DraftPair>(std::move(*reading.drafts)));
    }
}

// Two ways, and nothing is lost until one is chosen.
void RequestPane::ask(const FrameReading& reading) {
    m_mode->setCurrentIndex(BytesMode);
    const bool canKeep = reading.drafts.has_value();
    m_messages->showMessage(StatusKind::Warning, reading.loss,
                            canKeep ? tr("Everything else carries over to the form.")
                                    : tr("The form can only revert to its state before the bytes were edited."));
    connect(m_messages->addAction(tr("Keep editing bytes")), &QPushButton::clicked, m_messages, &MessageBar::clear);
    QPushButton* leave = m_messages->addAction(canKeep ? tr("Switch to form") : tr("Discard edited bytes"));
    connect(leave, &QPushButton::clicked, this, [this, canKeep] {
        FrameReading again;
        if (m_frameTree != nullptr && canKeep) {
            again = readFrame(m_context.registry(), m_frameTree, m_draft);
        }
        again.drafts ? takeOver(std::move(again)) : dropBytes();
    });
}

void RequestPane::dropBytes() {
    m_draft.setEditedBytes(nullptr);
    if (isEditingBytes()) {
        showForm();
    }
}

void RequestPane::showForm() {
    m_frame.reset();
    m_frameTree.reset();
    m_stray.clear();
    m_messages->clear();
    const QSignalBlocker blocker(m_mode);
    m_mode->setCurrentIndex(m_wantsJson ? JsonMode : FormMode);
    m_left->setCurrentIndex(m_mode->currentIndex());
    m_leftPanel->setRemark({});
    m_byteTools->hide();
    m_bytes->setChanged({});
    m_bytes->hexView().setEditing(false);
    showPreview();
    Q_EMIT editingBytesChanged(false);
}

std::shared_ptr<const ValueTree> RequestPane::decoded(ByteBuffer frame) const {
    return decodeEditedFrame(m_context.registry(), *m_draft.body().spec, m_draft.version(), std::move(frame),
                             m_context.limits());
}

void RequestPane::editFrame(ByteBuffer frame) {
    const auto tree = decoded(std::move(frame));
    m_draft.setEditedBytes(tree->bytes);
    showBytes(tree);
}

void RequestPane::openFrame(ByteBuffer frame) {
    const auto tree = decoded(std::move(frame));
    m_draft.openBytes(tree->bytes);
    showBytes(tree);
}

void RequestPane::showBytes(const std::shared_ptr<const ValueTree>& frame) {
    m_typedAt.reset();
    const bool wasEditing = isEditingBytes();
    clearVersionMarks();
    showFrame(frame);
    m_mode->setCurrentIndex(BytesMode);
    m_left->setCurrentWidget(m_read);
    m_leftPanel->setRemark(m_draft.isResponse() ? tr("decoded from the bytes") : tr("bytes are sent as is"));
    m_byteTools->show();
    m_bytes->hexView().setEditing(true);
    if (!wasEditing) {
        Q_EMIT editingBytesChanged(true);
    }
}

ByteBuffer RequestPane::frame() const {
    if (m_frame) {
        return *m_frame;
    }
    const auto preview = m_draft.preview();
    return preview ? *preview->bytes : ByteBuffer{};
}

std::shared_ptr<const ValueTree> RequestPane::tree() const {
    return m_frame ? m_frameTree : m_draft.preview();
}

bool RequestPane::areBytesMalformed() const {
    return m_frameTree != nullptr && (m_frameTree->hasErrors() || m_frameTree->unread > 0);
}

void RequestPane::replaceByte(std::uint64_t offset, std::uint8_t value) {
    if (m_frame && offset < m_frame->size()) {
        ByteBuffer changed = *m_frame;
        changed[offset] = value;
        changeBytes(std::move(changed), offset);
    }
}

void RequestPane::insertByte() {
    if (!m_frame) {
        return;
    }
    ByteBuffer changed = *m_frame;
    const std::uint64_t cursor = m_bytes->hexView().selection().cursor();
    const std::uint64_t at = std::min<std::uint64_t>(cursor + 1, changed.size());
    changed.insert(changed.begin() + static_cast<std::ptrdiff_t>(at), 0);
    changeBytes(std::move(changed));
    m_bytes->hexView().goTo(at);
}

void RequestPane::deleteBytes() {
    const HexSelection selected = m_bytes->hexView().selection();
    if (!m_frame || selected.isEmpty()) {
        return;
    }
    ByteBuffer changed = *m_frame;
    const auto first = changed.begin() + static_cast<std::ptrdiff_t>(selected.first());
    changed.erase(first, first + static_cast<std::ptrdiff_t>(selected.length()));
    changeBytes(std::move(changed));
}

void RequestPane::setSizePrefix() {
    if (!m_frame || m_frame->size() < kFrameSizeBytes) {
        return;
    }
    ByteBuffer changed = *m_frame;
    fitFrameSize(changed);
    changeBytes(std::move(changed));
}

void RequestPane::fixCrcs() {
    if (auto fixed = isEditingBytes() ? withRightCrcs(m_frameTree) : std::nullopt) {
        m_bytes->hexView().setFocus();  // the button is about to be hidden
        changeBytes(std::move(*fixed));
    }
}

void RequestPane::showPreview() {
    if (!isEditingBytes()) {
        const auto preview = m_draft.preview();
        markVersionChange(m_bytes->document() != nullptr ? m_bytes->document()->message() : nullptr, preview);
        showDocument(m_draft.document());
        // The parts of the new document may have other numbers.
        if (const auto& selected = m_link.selection().node; selected && selected->tree > 0) {
            m_link.select(selectionOfRow(m_draft.node(m_draft.valueIndex(m_form->view()->currentIndex()))), m_form);
        }
    }
}

void RequestPane::clearVersionMarks() {
    if (!isEditingBytes()) {
        markVersionChange(nullptr, nullptr);
    }
}

void RequestPane::markVersionChange(const std::shared_ptr<const ValueTree>& before,
                                    const std::shared_ptr<const ValueTree>& now) {
    if (before != nullptr && now != nullptr && *before->bytes == *now->bytes) {
        return;  // the draft tells of one change in several ways
    }
    m_comparing.cancel();
    m_bytes->setChanged({});
    m_leftPanel->setRemark({});
    const auto layoutOf = [](const auto& frame) {
        return frame != nullptr && frame->layouts.size() > 1 ? frame->layouts.back() : nullptr;
    };
    const auto earlier = layoutOf(before);
    const auto present = layoutOf(now);
    if (!earlier || !present || earlier->spec->name != present->spec->name || earlier->version == present->version) {
        m_firstVersion = nullptr;
        return;
    }
    // A slider passes the versions that lie between.
    m_firstVersion = m_firstVersion != nullptr ? m_firstVersion : before;
    if (layoutOf(m_firstVersion)->version == present->version) {
        return;
    }
    m_comparing.start(
        this, [first = m_firstVersion, now](const CancelToken& cancel) { return changedBytes(first, now, cancel); },
        [this, version = layoutOf(m_firstVersion)->version,
         size = m_firstVersion->bytes->size()](const std::vector<ByteSpan>& changed) {
            m_bytes->setChanged(changed);
            m_leftPanel->setRemark(
                tr("highlighted: differs from v%1 (%2)").arg(version).arg(countText(size, tr("byte"), tr("bytes"))));
        });
}

void RequestPane::changeBytes(ByteBuffer frame, std::optional<std::uint64_t> typedAt) {
    const auto tree = decoded(std::move(frame));
    m_draft.setEditedBytes(tree->bytes, typedAt && typedAt == m_typedAt);
    m_typedAt = typedAt;
    showFrame(tree);
}

void RequestPane::showFrame(const std::shared_ptr<const ValueTree>& frame) {
    m_frame = frame->bytes;
    m_frameTree = frame;
    m_stray.clear();
    if (const auto secrets = secretsOfForm(); !secrets.empty()) {
        m_stray = placesOfSecrets(
            secrets, maskedEditedFrames(m_context.registry(), *m_draft.body().spec, m_draft.version(), *m_frame));
    }
    m_messages->clear();
    if (!m_stray.empty()) {
        m_messages->showMessage(
            StatusKind::Warning, tr("A secret is outside a secret field in these bytes."),
            tr("It stays masked here and in what you copy or save, but the byte view of Traffic shows it."));
    } else if (const std::size_t frames = wholeRequests(*frame->bytes).size(); frames > 1 && !m_draft.isResponse()) {
        m_messages->showMessage(
            StatusKind::Info, tr("These bytes contain %1 complete frames, sent in one write.").arg(frames),
            tr("The fields show the first frame, whose size prefix is correct. Traffic lists each frame."));
    }
    showDocument(std::make_shared<OpenDocument>(frame, m_context.document()));
    const auto unedited = m_draft.uneditedBytes();
    m_bytes->setChanged(unedited != nullptr ? editedBytes(*unedited, *m_frame) : std::vector<ByteSpan>());
    m_fixCrc->setVisible(mayHoldRecords(*frame) && withRightCrcs(frame));
    Q_EMIT bytesEdited();
}

void RequestPane::followLink(const LinkedSelection& selection, const QObject* origin) {
    if (origin == m_form || isEditingBytes()) {
        return;
    }
    if (const auto document = m_draft.document()) {
        m_form->goTo(document->nodeOf(selection));
    }
}

void RequestPane::showNextOverride() {
    setShowingJson(false);
    const std::vector<std::string>& paths = m_draft.overrides();
    const QModelIndex current = m_form->view()->currentIndex().siblingAtColumn(TreeColumn::Field);
    const auto shown = std::ranges::find(
        paths, current, [this](const std::string& path) { return m_draft.indexOfPath(QString::fromStdString(path)); });
    if (!paths.empty()) {
        m_form->goTo(QString::fromStdString(paths.end() - shown > 1 ? shown[1] : paths.front()));
        m_form->setFocus();
    }
}

void RequestPane::focusEditor() {
    QWidget* editor = isShowingJson() ? &m_json->editor() : m_left->currentWidget();
    editor->setFocus(Qt::ShortcutFocusReason);
}

}  // namespace brokerscope
