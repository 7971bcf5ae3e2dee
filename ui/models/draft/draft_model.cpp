#include "ui/models/draft/draft_model.h"

#include "core/value/element_key.h"
#include "ui/models/base/value_format.h"
#include "ui/models/draft/draft_model_state.h"
#include <QDateTime>

namespace brokerscope {
DraftModel::DraftModel(FieldTexts texts, QObject* parent)
    : QAbstractItemModel(parent), m_state(std::make_shared<State>(std::move(texts), std::make_shared<DraftContext>())) {
    context().document = [known = &registry()] { return DocumentContext{.registry = known}; };
    context().setNow(QDateTime::currentMSecsSinceEpoch());
}

DraftModel::~DraftModel() = default;

void DraftModel::setDraft(ValueDraft body, int version) {
    const auto spec = m_state->texts.registry().spec("RequestHeader");
    if (spec) {
        setDraft(ValueDraft::fromDefaults(*spec), std::move(body), version);
    }
}

void DraftModel::setDraft(ValueDraft header, ValueDraft body, int version) {
    beginResetModel();
    m_state->start(std::move(header), std::move(body), version);
    endResetModel();
    Q_EMIT versionChanged(version);
    Q_EMIT draftChanged();
    showSecrets(false);
}

void DraftModel::State::start(ValueDraft header, ValueDraft body, int version) {
    rows = nullptr;
    document = std::make_unique<DraftDocument>(texts.registry(), std::move(header), std::move(body), version, context);
    document->setAutomatic(clientId.toStdString(), correlationId);
    resetRows();
    editedBytes = nullptr;
    origins.clear();
    folding.foldsBody = document->expandedBody().trailing.empty();
    undo.clear();
    redo.clear();
}

DraftModel::Content DraftModel::makeContent(ValueDraft header, ValueDraft body, int version) const {
    auto content = std::make_shared<State>(m_state->texts, m_state->context);
    content->start(std::move(header), std::move(body), version);
    return content;
}

void DraftModel::setContent(Content content) {
    showSecrets(false);
    beginResetModel();
    const Content before = std::exchange(m_state, std::move(content));
    m_state->offers = before->offers;
    m_state->clientId = before->clientId;
    m_state->correlationId = before->correlationId;
    m_state->folding.isCompact = before->folding.isCompact;
    m_state->document->setAutomatic(m_state->clientId.toStdString(), m_state->correlationId);
    endResetModel();
    setNames(before->names);
    Q_EMIT stepped();
    Q_EMIT versionChanged(version());
    Q_EMIT draftChanged();
}

const DraftValue* DraftModel::storedValue(const DraftRow& row) const {
    return m_state->rows->value(row);
}

const SchemaRegistry& DraftModel::registry() const {
    return m_state->texts.registry();
}

bool DraftModel::isEmpty() const {
    return m_state->document == nullptr;
}

void DraftModel::setVersion(int version) {
    if (isEmpty() || version == m_state->document->version()) {
        return;
    }
    if (auto carried = m_state->document->carriedBody(version, topicIdMapping(m_state->names))) {
        const InvalidFields invalid = invalidFields();
        adopt(writtenHeader().clone(), std::move(*carried), version);
        setInvalidFields(invalid);
        return;
    }
    if (m_state->document->fits(version)) {
        Q_EMIT layoutAboutToBeChanged();
        m_state->document->setVersion(version);
        Q_EMIT layoutChanged();
    } else {
        const InvalidFields invalid = invalidFields();
        beginResetModel();
        m_state->document->setVersion(version);
        m_state->resetRows();
        m_state->rows->markInvalid(invalid);
        endResetModel();
    }
    Q_EMIT versionChanged(version);
    Q_EMIT draftChanged();
}

// Undo steps are kept as they are: they are bound to the definition that they were made with.
void DraftModel::State::resetRows() {
    typedIn = nullptr;
    rows = std::make_unique<DraftRows>(document->header(), document->expandedBody());
}

int DraftModel::version() const {
    return isEmpty() ? -1 : m_state->document->version();
}

void DraftModel::setAutomatic(const QString& clientId, std::int32_t correlationId) {
    if (clientId == m_state->clientId && correlationId == m_state->correlationId) {
        return;
    }
    m_state->clientId = clientId;
    m_state->correlationId = correlationId;
    if (!isEmpty()) {
        m_state->document->setAutomatic(clientId.toStdString(), correlationId);
        announce();
    }
}

void DraftModel::holdTopicIds(bool isHeld) {
    if (isEmpty() || !m_state->document->resolvesTopicNames()) {
        return;
    }
    const auto before = m_state->document->holdCluster(isHeld ? context().cluster : nullptr);
    if (before != nullptr && before != context().cluster) {
        announce();
    }
}

void DraftModel::setOffers(EntityOffers offers) {
    m_state->offers = std::move(offers);
}

void DraftModel::setNames(const EntityNames& names) {
    const bool areOtherTopics = m_state->names.topicById != names.topicById;
    m_state->names = names;
    m_state->texts = FieldTexts(registry(), names);
    if (areOtherTopics && !isEmpty() && m_state->document->resolvesTopicNames()) {
        announce();  // a name may have found its id
    }
    for (const InvalidField& field : invalidFields()) {
        const QModelIndex row = indexOfPath(field.path);
        if (row.data(EntityRole).toString() == u"topicId" &&
            !names.topicById.key(field.input.text.trimmed()).isEmpty()) {
            setData(row, field.input.text);
        }
    }
}

const EntityOffers& DraftModel::offers() const {
    return m_state->offers;
}

const ValueDraft& DraftModel::body() const {
    return m_state->document->body();
}

const ValueDraft& DraftModel::storedBody() const {
    return m_state->document->storedBody();
}

const ValueDraft& DraftModel::writtenBody() const {
    return m_state->document->writtenBody();
}

ValueDraft DraftModel::header() const {
    return m_state->document->filledHeader().clone();
}

const ValueDraft& DraftModel::writtenHeader() const {
    return m_state->document->header();
}

std::shared_ptr<const ValueTree> DraftModel::preview() const {
    return isEmpty() ? nullptr : m_state->document->preview();
}

const std::vector<Diagnostic>& DraftModel::problems() const {
    static const std::vector<Diagnostic> kNone;
    return isEmpty() ? kNone : m_state->document->problems().diagnostics;
}

const std::vector<std::string>& DraftModel::overrides() const {
    static const std::vector<std::string> kNone;
    return isEmpty() ? kNone : m_state->document->problems().overrides;
}

// Rows and nodes.

DraftRow* DraftModel::rowOf(const QModelIndex& index) const {
    if (index.isValid()) {
        return static_cast<DraftRow*>(index.internalPointer());
    }
    return m_state->rows != nullptr ? &m_state->rows->root() : nullptr;
}

QModelIndex DraftModel::valueIndex(const QModelIndex& index) const {
    return index.isValid() ? indexOfRow(&m_state->valueRow(*rowOf(index)), index.column()) : index;
}

DraftRow* DraftModel::elementOf(const QModelIndex& index) const {
    DraftRow* only = index.isValid() ? m_state->folding.foldedChild(*m_state->rows, *rowOf(index)) : nullptr;
    return only != nullptr ? only : rowOf(index);
}

QModelIndex DraftModel::indexOfRow(const DraftRow* row, int column) const {
    row = row != nullptr && m_state->folding.isFolded(*row) ? row->parent : row;
    if (row == nullptr || row->parent == nullptr) {
        return {};
    }
    const std::size_t before = m_state->folding.isFolded(*row->parent) ? row->parent->position : 0;
    return createIndex(static_cast<int>(before + row->position), column, const_cast<DraftRow*>(row));
}

void DraftModel::setCompact(bool isCompact) {
    beginResetModel();
    m_state->folding.isCompact = isCompact;
    endResetModel();
}

void DraftModel::setUnfolded(DraftRow& array, bool isUnfolded) {
    const bool changes = m_state->folding.isCompact && brokerscope::isArray(array) &&
                         m_state->rows->childCount(array) == 1 && isStructure(*array.children.front());
    if (changes) {
        Q_EMIT layoutAboutToBeChanged();
    }
    m_state->folding.unfolded = isUnfolded ? &array : nullptr;
    if (changes) {
        for (const QModelIndex& index : persistentIndexList()) {
            changePersistentIndex(index, indexOfRow(rowOf(index), index.column()));
        }
        Q_EMIT layoutChanged();
    }
}

void DraftModel::setOrigins(const QHash<QString, QString>& origins) {
    m_state->origins.clear();
    for (auto origin = origins.begin(); origin != origins.end(); ++origin) {
        if (const DraftRow* row = m_state->rows->find(origin.key().toStdString())) {
            m_state->origins.insert(origin.key(), {*origin, valueText(*row)});
        }
    }
    announce();
}

QString DraftModel::compactText(DraftRow& row, int column) const {
    if (const auto name = column == TreeColumn::Field ? m_state->embeddedName(row) : std::nullopt) {
        return *name;
    }
    if (DraftRow& value = m_state->valueRow(row); &value != &row && column == TreeColumn::Value) {
        return withMeaning(compactText(value, column), overrideText(row));
    }
    QString plain = text(row, column);
    const bool isSummary = hasEmbedded(row) || isBatch(row) ||
                           (row.embedding != nullptr && isBatch(*row.embedding) && row.structure != nullptr);
    if (!m_state->folding.isCompact || column > TreeColumn::Value || isSummary) {
        return plain;
    }
    const DraftRow* only = m_state->folding.foldedChild(*m_state->rows, row);
    QString label;
    if (only != nullptr || row.kind == RowKind::Element) {
        label = m_state->texts.label(m_state->nodeOf(only != nullptr ? *only : row));
    }
    if (column == TreeColumn::Field) {
        return only != nullptr                                ? plain + text(*only, column)
               : row.kind == RowKind::Section && row.isHeader ? tr("Header")
               : label.isEmpty()                              ? plain
                                                              : label;
    }
    if (only != nullptr) {
        return withMeaning(label.isEmpty() ? valueText(*only) : label, overrideText(row));
    }
    if (const NodeRef value = label.isEmpty() ? NodeRef() : elementValue(m_state->nodeOf(row)); value.isValid()) {
        return valueText(*m_state->rowOf(value));
    }
    const auto origin = m_state->origins.isEmpty()
                            ? m_state->origins.end()
                            : m_state->origins.find(QString::fromStdString(m_state->rows->path(row)));
    return !label.isEmpty() ? text(row, TreeColumn::Field)
           : origin != m_state->origins.end() && origin->second == plain
               ? withMeaning(plain.section(u'\u2003', 0, 0), origin->first)
               : plain;
}

QModelIndex DraftModel::indexOfPath(const QString& path) const {
    return isEmpty() ? QModelIndex() : indexOfRow(m_state->rows->find(path.toStdString()));
}

QModelIndex DraftModel::index(int row, int column, const QModelIndex& parent) const {
    if (!hasIndex(row, column, parent)) {
        return {};
    }
    DraftRow* above = rowOf(parent);
    auto position = static_cast<std::size_t>(row);
    if (DraftRow* folded = m_state->folding.foldedChild(*m_state->rows, *above);
        folded != nullptr && position >= folded->position) {
        position -= folded->position;
        above = folded;
    }
    return createIndex(row, column, m_state->rows->childrenOf(*above)[position].get());
}

QModelIndex DraftModel::parent(const QModelIndex& child) const {
    return child.isValid() ? indexOfRow(rowOf(child)->parent) : QModelIndex();
}

int DraftModel::rowCount(const QModelIndex& parent) const {
    DraftRow* row = rowOf(parent);
    if (row == nullptr || parent.column() > 0) {
        return 0;
    }
    DraftRow* folded = m_state->folding.foldedChild(*m_state->rows, *row);
    return static_cast<int>(folded != nullptr ? folded->position + m_state->rows->childCount(*folded)
                                              : m_state->rows->childCount(*row));
}

bool DraftModel::hasChildren(const QModelIndex& parent) const {
    DraftRow* row = rowOf(parent);
    return row != nullptr && parent.column() <= 0 && m_state->rows->hasChildren(*row);
}

int DraftModel::columnCount(const QModelIndex& /*parent*/) const {
    return kDraftBytesColumn + 1;
}

}  // namespace brokerscope
