#include "ui/forms/structure_dialog.h"

#include "core/codec/decoder.h"
#include "core/schema/nested_rules.h"
#include "core/schema/overlays.h"
#include "ui/forms/draft_form.h"
#include "ui/models/draft/draft_model.h"
#include "ui/widgets/first_size.h"

#include <QComboBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLabel>
#include <QPushButton>

namespace brokerscope {
namespace {

constexpr QSize kStructureDialogSize(560, 460);

ByteBuffer versionedBytes(const ValueDraft& draft, int version) {
    ByteBuffer bytes = encodeBytes(*MessageLayout::make(draft.spec, static_cast<std::int16_t>(version)), draft);
    bytes.insert(bytes.begin(), {static_cast<std::uint8_t>(version >> 8), static_cast<std::uint8_t>(version)});
    return bytes;
}

}  // namespace

QStringList StructureDialog::structuresOf(const DraftModel& model, const QModelIndex& row) {
    const NestedRule* rule = model.registry().overlays().nested().find(
        model.body().spec->name, row.data(PathRole).toString().toStdString(), model.version());
    QStringList names;
    for (const NestedSelector& selector : rule != nullptr ? rule->selectors : std::vector<NestedSelector>()) {
        if (selector.frame == NestedFrame::None && selector.versionFrom == NestedVersion::Prefix &&
            model.registry().spec(selector.definition)) {
            names.append(QString::fromStdString(selector.definition));
        }
    }
    return names;
}

StructureDialog::StructureDialog(const SchemaRegistry& registry, const QStringList& structures, ByteView bytes,
                                 QWidget* parent)
    : QDialog(parent)
    , m_registry(registry)
    , m_structure(new QComboBox(this))
    , m_version(new WholeNumberBox(0, 0, this))
    , m_draft(new DraftModel(FieldTexts(registry), this))
    , m_editor(new DraftForm(*m_draft, this)) {
    setWindowTitle(tr("Embedded structure"));
    m_structure->addItems(structures);
    setUpLayout();
    if (std::ranges::none_of(structures, [&](const QString& structure) { return showBytes(structure, bytes); })) {
        showEmpty();
    }
    connect(m_structure, &QComboBox::activated, this, &StructureDialog::showEmpty);
    connect(m_version, &WholeNumberBox::edited, this, [this] {
        if (const auto version = m_version->value()) {
            m_draft->setVersion(static_cast<int>(*version));
        }
    });

    resize(firstSize(kStructureDialogSize, *this));
    m_editor->setFocus();
}

void StructureDialog::setUpLayout() {
    auto* problem = new QLabel(this);
    problem->setTextFormat(Qt::PlainText);
    problem->setWordWrap(true);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel, this);
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    m_version->setAccessibleName(tr("Version"));
    const auto update = [this, problem, buttons] {
        problem->setText(m_version->value() ? QString() : m_version->problem());
        buttons->button(QDialogButtonBox::Ok)->setEnabled(m_draft->invalidFields().isEmpty() && m_version->value());
    };
    connect(m_version, &WholeNumberBox::textChanged, this, update);
    connect(m_draft, &DraftModel::draftChanged, this, update);
    auto* form = new QFormLayout(this);
    form->addRow(tr("Structure"), m_structure);
    form->addRow(tr("Version"), m_version);
    form->addRow(m_editor);
    m_editor->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
    form->addRow(problem);
    form->addRow(buttons);
}

bool StructureDialog::showBytes(const QString& structure, ByteView bytes) {
    const int version = bytes.size() < sizeof(std::int16_t) ? -1 : bytes[0] << 8 | bytes[1];
    const auto layout = m_registry.layout(structure.toStdString(), version);
    if (!layout) {
        return false;
    }
    const auto tree =
        decodeMessage(*layout, std::make_shared<const ByteBuffer>(bytes.begin() + sizeof(std::int16_t), bytes.end()));
    if (tree->hasErrors()) {
        return false;
    }
    m_draft->setDraft(draftFromTree(*tree), version);
    const VersionRange versions = m_draft->body().spec->validVersions;
    m_structure->setCurrentText(structure);
    m_version->setRange(versions.min, versions.max);
    m_version->setValue(version);

    return true;
}

void StructureDialog::showEmpty() {
    const auto spec = *m_registry.spec(m_structure->currentText().toStdString());
    showBytes(m_structure->currentText(), versionedBytes(ValueDraft::fromDefaults(spec), spec->validVersions.max));
}

ByteBuffer StructureDialog::bytes() const {
    return versionedBytes(m_draft->body(), static_cast<int>(m_version->value().value_or(0)));
}

}  // namespace brokerscope
