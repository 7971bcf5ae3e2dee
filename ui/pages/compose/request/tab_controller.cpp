#include "ui/pages/compose/request/tab_controller.h"

#include "core/exchange/brokers/named_topic_ids.h"
#include "core/schema/definitions/api_keys.h"
#include "core/text/exchanges/cell_text.h"
#include "ui/forms/bytes_editor.h"
#include "ui/forms/draft_form.h"
#include "ui/models/base/pool_release.h"
#include "ui/models/draft/draft_assistance.h"
#include "ui/pages/compose/request/delivery_bar.h"
#include "ui/pages/compose/request/request_pane.h"
#include "ui/pages/compose/request/target_box.h"

#include <QScopedValueRollback>
#include <QTreeView>

namespace brokerscope {

namespace {

constexpr qsizetype kMaxClosedTabs = 30;

InvalidFields invalidFieldsOf(const std::vector<StoredInput>& inputs) {
    InvalidFields fields;
    for (const StoredInput& input : inputs) {
        fields.append({QString::fromStdString(input.path),
                       {QString::fromStdString(input.text), QString::fromStdString(input.reason),
                        std::clamp(input.format, 0, static_cast<int>(BytesEditor::Form::Text))}});
    }
    return fields;
}

// Empty unless the subject is a name that has been set.
std::string subjectText(const DraftModel& draft, const CellText& text) {
    const NodeRef node = draft.node(subjectOfForm(draft));
    if (!node.isValid() || node.isNull() || (node.kind() != NodeKind::String && node.kind() != NodeKind::Uuid) ||
        std::ranges::all_of(node.content(), [](std::uint8_t byte) { return byte == 0; })) {
        return {};
    }
    return text.value(node);
}

}  // namespace

TabController::TabController(CurrentTab& current, RequestPane& request, TargetBox& target, DeliveryBar& delivery,
                             QWidget* parent)
    : QObject(parent)
    , m_current(current)
    , m_request(request)
    , m_target(target)
    , m_delivery(delivery)
    , m_bar(new RequestTabBar(current.context().registry(), parent))
    , m_store(current.context().registry(), [this] { return collect(); }) {
    connect(m_bar, &RequestTabBar::selected, this, &TabController::select);
    connect(m_bar, &RequestTabBar::closeRequested, this, &TabController::close);
    connect(m_bar, &RequestTabBar::newRequested, this, &TabController::addNew);
    connect(m_bar, &RequestTabBar::moved, &m_store, &TabStore::noteChange);
    connect(&m_store, &TabStore::loaded, this, &TabController::restore);
    connect(&current.draft(), &DraftModel::draftChanged, this, &TabController::followEdit);
    connect(&request, &RequestPane::bytesEdited, this, &TabController::keepCurrent);
    connect(&target, &QComboBox::currentTextChanged, this, &TabController::keepCurrent);
}

int TabController::formApiOf(const ComposedRequest& request) const {
    const ApiInfo* api = m_current.draft().registry().api(request.apiKey);
    // Raw bytes need some form to return to.
    return api == nullptr || api->request.isEmpty() ? api_key::kMetadata : request.apiKey;
}

SharedTab TabController::makeTab(ComposedRequest request) const {
    request.apiKey = static_cast<std::int16_t>(formApiOf(request));
    return makeTab(std::make_shared<const ComposedRequest>(std::move(request)));
}

SharedTab TabController::makeTab(std::shared_ptr<const ComposedRequest> request) const {
    auto tab = std::make_shared<RequestTab>();
    tab->apiKey = formApiOf(*request);
    tab->version = request->version;
    tab->stored.isExample = !request->body;
    tab->stored.isPreview = true;
    tab->stored.request = std::move(request);
    return tab;
}

SharedTab TabController::exampleTab(int apiKey, int version) const {
    ComposedRequest request;
    request.apiKey = static_cast<std::int16_t>(apiKey);
    request.version = static_cast<std::int16_t>(version >= 0 ? version : m_current.newestVersion(apiKey));
    SharedTab tab = makeTab(std::move(request));
    if (apiKey == api_key::kProduce) {
        tab->placeholder = tr("Send the request to write its records to the topic that you enter.");
    }
    return tab;
}

void TabController::open(const SharedTab& tab, SharedTab replaced) {
    capture();
    if (replaced != nullptr) {
        tab->stored.alsoSendTo = replaced->stored.alsoSendTo;
    } else {
        replaced = m_bar->latest([this](const RequestTab& other) {
            return other.isReusable() && (!other.isBlank || &other == current().get());
        });
    }
    if (replaced == nullptr) {
        add(tab);
        return;
    }
    tab->isBlank = replaced->isBlank;
    tab->otherSteps = std::exchange(replaced->otherSteps, {});
    tab->stepNumber = replaced->stepNumber;
    m_bar->insert(m_bar->tabs().indexOf(replaced), tab);
    select(tab);
    discard(replaced);
    if (replaced->isReusable() && replaced->stored.isExample) {
        m_closed.removeOne(replaced);
    }
}

void TabController::openComposed(const ComposedRequest& request, const QString& origin) {
    ComposedRequest named = request.clone();
    if (named.body) {
        dropDerivedTopicIds(named.body->root, m_current.cluster().snapshot.get());
    }
    open(makeTab(std::move(named)));
    m_current.showPlaceholder(origin);
}

void TabController::add(const SharedTab& tab) {
    m_bar->insert(m_bar->tabs().indexOf(current()) + 1, tab);
    select(tab);
}

void TabController::showApi(int apiKey, int version) {
    capture();
    const auto matches = [=](const RequestTab& tab) {
        return tab.apiKey == apiKey && (version < 0 || tab.version == version) && tab.standsForApi();
    };
    const SharedTab found = latest(matches);
    if (found != nullptr && (found == current() || !m_current->isBlank)) {
        select(found);
    } else {
        open(exampleTab(apiKey, version));
    }
}

QList<SharedTab> TabController::openAndClosed() const {
    QList<SharedTab> all;
    for (const SharedTab& tab : m_bar->tabs() + m_closed) {
        all += stepsOfTab(tab);
    }
    return all;
}

SharedTab TabController::latest(const std::function<bool(const RequestTab&)>& matches) const {
    SharedTab found;
    for (const SharedTab& tab : m_bar->tabs()) {
        for (const SharedTab& step : stepsOfTab(tab)) {
            if (matches(*step) && (found == nullptr || step->lastUse >= found->lastUse)) {
                found = step;
            }
        }
    }
    return found;
}

SharedTab TabController::ownerOf(const SharedTab& step) const {
    return m_bar->latest(
        [&step](const RequestTab& tab) { return &tab == step.get() || tab.otherSteps.contains(step); });
}

void TabController::addStep(const SharedTab& step, const SharedTab& sibling,
                            const std::function<bool(const RequestTab&)>& isSpent) {
    const SharedTab owner = ownerOf(sibling);
    step->stepNumber = stepsOfTab(owner).back()->stepNumber + 1;
    owner->otherSteps.append(step);
    select(step);
    step->otherSteps.removeIf([&isSpent](const SharedTab& other) { return isSpent(*other); });
    m_bar->updateTitles();
}

void TabController::select(SharedTab tab) {
    if (tab == current()) {
        return;
    }
    capture();
    m_closed.removeOne(tab);
    if (const SharedTab owner = ownerOf(tab); owner != nullptr && owner != tab) {
        tab->otherSteps = std::exchange(owner->otherSteps, {});
        std::ranges::replace(tab->otherSteps, tab, owner);
        m_bar->insert(m_bar->tabs().indexOf(owner), tab);
        m_bar->remove(owner);
    }
    m_current.setTab(std::move(tab));
    {
        const QScopedValueRollback loading(m_isLoading, true);
        const StoredTab& stored = m_current->stored;
        Q_EMIT aboutToLoad();
        m_target.setValue(QString::fromStdString(stored.request->target));
        m_delivery.showDelivery(stored.request->delivery, stored.timeout);
        loadDraft(*current());
        Q_EMIT currentChanged();
    }
    followEdit();
    m_bar->setCurrent(current());
}

void TabController::loadDraft(RequestTab& tab) {
    DraftModel& model = m_current.draft();
    if (tab.draft != nullptr) {
        model.setContent(tab.draft);
        tab.formView.restore(*m_request.form().view());
        return;
    }
    const auto request = tab.stored.request;
    if (!tab.isResponse() && !model.registry().request(tab.apiKey, tab.version, {{}, true})) {
        tab.version = m_current.newestVersion(tab.apiKey);  // raw bytes may name any
    }
    tab.isFromExample = tab.stored.isExample;
    tab.isExampleNew = !request->body;
    tab.followsCluster = tab.isExampleNew;
    ValueDraft header =
        request->header ? request->header->clone() : ValueDraft::fromDefaults(*model.registry().spec("RequestHeader"));
    ValueDraft body = request->body ? request->body->clone() : m_current.example(tab.apiKey, tab.version);
    tab.draft = model.makeContent(std::move(header), std::move(body), tab.version);
    model.setContent(tab.draft);
    if (tab.isExampleNew) {
        m_request.form().view()->setCurrentIndex({});  // it starts on its subject, not on the last tab's row
    }
    if (request->raw) {
        m_request.openFrame(*request->raw);
    } else {
        model.setInvalidFields(invalidFieldsOf(tab.stored.inputs));
    }
    if (std::exchange(tab.stored.hasOmissions, false)) {
        tab.placeholder =
            tr("Secrets, and unfinished input that may hold one, were not stored with this tab. Enter them again.");
    }
}

void TabController::capture() {
    if (current() == nullptr) {
        return;
    }
    const DraftModel& draft = m_current.draft();
    StoredTab& stored = m_current->stored;
    ComposedRequest request{.apiKey = static_cast<std::int16_t>(m_current->apiKey),
                            .version = static_cast<std::int16_t>(draft.version()),
                            .target = m_target.value().toStdString(),
                            .header = draft.writtenHeader().clone(),
                            .body = {},
                            .raw = draft.editedBytes() != nullptr ? std::optional(*draft.editedBytes()) : std::nullopt,
                            .delivery = m_delivery.delivery()};
    const auto settingsOf = [](const ComposedRequest& one) {
        return std::tie(one.apiKey, one.version, one.target, one.raw, one.delivery);
    };
    // Copying a large body takes long.
    if (std::exchange(m_current->capturedRevision, draft.revision()) != draft.revision() ||
        settingsOf(request) != settingsOf(*stored.request)) {
        request.body = draft.storedBody().clone();
        releaseOnPool(std::exchange(stored.request, std::make_shared<const ComposedRequest>(std::move(request))));
    }
    stored.timeout = m_delivery.timeout();
    stored.isExample = m_current.isUntouched();
    stored.assertions = m_current->link->assertions;
    stored.inputs.clear();
    for (const auto& [path, input] : draft.invalidFields()) {
        stored.inputs.push_back(
            {path.toStdString(), input.text.toStdString(), input.reason.toStdString(), input.format});
    }
    m_current->formView = TreeViewState::of(*m_request.form().view(), StableNameRole);
    if (auto& step = m_current->step) {
        const std::string body = m_current.fingerprint();
        step->hasUnsentEdits = (body != step->openedBody && body != step->sentBody) || !draft.invalidFields().isEmpty();
    }
}

void TabController::followEdit() {
    if (m_isLoading || current() == nullptr) {
        return;
    }
    const DraftModel& draft = m_current.draft();
    m_current->version = draft.version();
    m_current->stored.subject.clear();
    if (!m_current.isEditingBytes()) {
        m_current->stored.subject = subjectText(draft, {&draft.registry(), topicLookup(m_current.names())});
    }
    if (draft.canUndo() && !m_current.isEditingBytes()) {
        keepCurrent();
    } else {
        m_bar->updateTitles();
        m_store.noteChange();
    }
}

void TabController::keepCurrent() {
    if (!m_isLoading && current() != nullptr) {
        m_current->stored.isPreview = false;
        m_current->isBlank = false;
        m_bar->updateTitles();
        m_store.noteChange();
    }
}

void TabController::step(int by) {
    const QList<SharedTab>& tabs = m_bar->tabs();
    select(tabs[(tabs.indexOf(current()) + by + tabs.size()) % tabs.size()]);
}

void TabController::addNew() {
    keepCurrent();
    add(exampleTab(m_current->apiKey, -1));
    m_current->isBlank = true;
    Q_EMIT blankAdded();
}

void TabController::duplicate() {
    keepCurrent();
    capture();
    const SharedTab copy = makeTab(m_current->stored.request);
    copy->stored = m_current->stored;
    copy->link->assertions = copy->stored.assertions;
    add(copy);
}

bool TabController::hasUnsavedEdits(const RequestTab& tab) {
    if (!tab.link->file) {
        return false;
    }
    if (&tab == current().get()) {
        capture();
    }
    return tab.link->stored(*tab.stored.request, m_current.draft().registry())->isEdited;
}

void TabController::close(SharedTab tab) {
    if (hasUnsavedEdits(*tab)) {
        Q_EMIT closingHeldBack(tab);
    } else {
        closeWithoutAsking(std::move(tab));
    }
}

void TabController::closeWithoutAsking(SharedTab tab) {
    const QList<SharedTab>& tabs = m_bar->tabs();
    if (!tabs.contains(tab)) {
        return;
    }
    if (tabs.size() == 1) {
        add(exampleTab(tab->apiKey, -1));
    } else if (tab == current()) {
        select(m_bar->latest([&tab](const RequestTab& other) { return &other != tab.get(); }));
    }
    discard(tab);
}

void TabController::closeOthers() {
    SharedTab edited;
    for (const SharedTab& tab : QList(m_bar->tabs())) {
        if (tab == current()) {
            continue;
        }
        if (hasUnsavedEdits(*tab)) {
            edited = tab;
        } else {
            discard(tab);
        }
    }
    if (edited != nullptr) {
        Q_EMIT closingHeldBack(edited);
    }
}

void TabController::discard(const SharedTab& tab) {
    m_bar->remove(tab);
    m_closed.append(tab);
    if (m_closed.size() > kMaxClosedTabs) {
        // Browsing the history must not push out a tab with work in it.
        const auto unedited = std::ranges::find_if(m_closed, &RequestTab::isReusable);
        m_closed.erase(unedited != m_closed.end() ? unedited : m_closed.begin());
    }
    m_store.noteChange();
}

void TabController::reopen() {
    if (!m_closed.isEmpty()) {
        add(m_closed.takeLast());
    }
}

StoredTabs TabController::collect() {
    capture();
    StoredTabs all;
    for (const SharedTab& tab : m_bar->tabs()) {
        const QList<SharedTab> steps = tab->isStorable() ? stepsOfTab(tab) : QList<SharedTab>();
        for (const SharedTab& step : steps) {
            if (step == current()) {
                all.current = all.tabs.size();
            }
            StoredTab& stored = all.tabs.emplace_back(step->stored);
            stored.link = step->link->stored(*stored.request, m_current.draft().registry());
            step->link->isEdited = stored.link && stored.link->isEdited;
            stored.isExample = stored.isExample && !stored.link;
            stored.step = steps.size() > 1 ? static_cast<int>(steps.indexOf(step)) + 1 : 0;
            stored.isHiddenStep = step != tab;
            stored.lastResponse = step->lastResponse();
        }
    }
    m_bar->updateTitles();
    return all;
}

SharedTab TabController::restoredTab(const StoredTab& stored) {
    SharedTab tab = makeTab(stored.request);
    tab->stored = stored;
    tab->isRestored = true;
    tab->responseOfEarlierRun = stored.lastResponse;
    tab->awaitsHistory = stored.lastResponse.has_value();
    tab->stepNumber = stored.step;
    tab->isPastStep = stored.step > 0;
    if (tab->isPastStep) {
        tab->placeholder = tr("This step's conversation has ended. What it sent is in the history.");
    }
    tab->link->assertions = stored.assertions;
    tab->link->restored = stored.link;
    if (stored.link) {
        if (!stored.link->isEdited) {
            tab->link->savedForm = tab->link->formText(*stored.request, m_current.draft().registry());
        }
        Q_EMIT linkRestored(tab->link);
    }
    return tab;
}

void TabController::restore(const StoredTabs& stored) {
    // The user may have been quicker than the disk.
    const SharedTab initial = m_current->lastUse == 1 && m_current->isReusable() ? current() : nullptr;
    SharedTab last;
    QList<SharedTab> shown;
    for (std::size_t i = 0; i < stored.tabs.size(); ++i) {
        const SharedTab tab = restoredTab(stored.tabs[i]);
        if (tab->stepNumber <= 1 || shown.isEmpty() || !shown.back()->isPastStep) {
            shown.append(tab);
        } else if (tab->stored.isHiddenStep) {
            shown.back()->otherSteps.append(tab);
        } else {
            tab->otherSteps = std::exchange(shown.back()->otherSteps, {});
            tab->otherSteps.append(std::exchange(shown.back(), tab));
        }
        if (i <= stored.current) {
            last = tab;
        }
    }
    for (qsizetype i = 0; i < shown.size(); ++i) {
        m_bar->insert(i, shown[i]);
    }
    if (initial != nullptr && last != nullptr) {
        select(last);
        m_bar->remove(initial);
    }
    m_bar->updateTitles();
}

}  // namespace brokerscope
