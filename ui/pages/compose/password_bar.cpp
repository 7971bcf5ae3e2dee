#include "ui/pages/compose/password_bar.h"

#include "core/base/hex.h"
#include "core/exchange/brokers/node_values.h"
#include "core/security/digest.h"
#include "core/value/draft/draft_elements.h"
#include "core/workbench/preview/scram_credential.h"
#include "ui/models/base/roles.h"
#include <QHBoxLayout>
#include <fmt/format.h>

namespace brokerscope {
namespace {

std::string derivationKey(const NodeRef& upsertion) {
    return toHex(digest(DigestKind::Sha256, bytesField(upsertion, "saltedPassword")));
}

std::string derivationParameters(const NodeRef& upsertion) {
    return fmt::format("{} {} {}", integerField(upsertion, "mechanism", 0), integerField(upsertion, "iterations", 0),
                       toHex(bytesField(upsertion, "salt")));
}

}  // namespace

PasswordBar::PasswordBar(DraftModel& draft, const QAbstractItemView& form, QWidget* parent)
    : QWidget(parent), m_draft(draft), m_form(form), m_password(new QLineEdit(this)), m_status(new QLabel(this)) {
    m_password->setEchoMode(QLineEdit::Password);
    m_password->setAccessibleName(tr("Password"));
    m_status->setWordWrap(true);
    auto* button = new QPushButton(tr("Derive SaltedPassword"), this);
    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins({});
    layout->addWidget(m_password, 1);
    layout->addWidget(button);
    layout->addWidget(m_status, 1);
    connect(button, &QPushButton::clicked, this, &PasswordBar::derive);
    connect(m_password, &QLineEdit::returnPressed, this, &PasswordBar::derive);
    connect(&draft, &DraftModel::draftChanged, this, &PasswordBar::followDraft);
    connect(&draft, &DraftModel::modelReset, this,
            [this] { m_password->setText({}); });  // unlike clear(), without undo
    connect(form.selectionModel(), &QItemSelectionModel::currentChanged, this, &PasswordBar::followDraft,
            Qt::QueuedConnection);
    hide();
}

std::vector<NodeRef> PasswordBar::upsertions() const {
    if (m_draft.isEmpty() || m_draft.body().spec->name != "AlterUserScramCredentialsRequest" ||
        m_draft.editedBytes() != nullptr) {
        return {};
    }
    const NodeRef body = m_draft.preview() != nullptr ? bodyOf(m_draft.preview()) : NodeRef();
    return body.isValid() ? elementsField(body, "upsertions") : std::vector<NodeRef>();
}

NodeRef PasswordBar::selectedUpsertion() const {
    const std::vector<NodeRef> all = upsertions();
    for (const NodeRef& upsertion : all) {
        if (m_form.currentIndex().data(PathRole).toString().toStdString().starts_with(upsertion.path())) {
            return upsertion;
        }
    }
    return all.empty() ? NodeRef() : all.front();
}

void PasswordBar::followDraft() {
    const NodeRef selected = selectedUpsertion();
    setVisible(selected.isValid());
    if (!selected.isValid()) {
        return;
    }
    const auto user = [](const NodeRef& upsertion) {
        return QString::fromStdString(textField(upsertion, "name").value_or(""));
    };
    m_password->setPlaceholderText(tr("Password for %1").arg(user(selected)));
    m_status->setText(m_parameters.contains(derivationKey(selected)) ? tr("Derived. The password is not stored.")
                                                                     : QString());
    for (const NodeRef& upsertion : upsertions()) {
        const auto used = m_parameters.find(derivationKey(upsertion));
        if (used != m_parameters.end() && used->second != derivationParameters(upsertion)) {
            m_status->setText(tr("Mechanism, Iterations or Salt changed. Derive it again, or %1 cannot log in.")
                                  .arg(user(upsertion)));
        }
    }
}

void PasswordBar::derive() {
    const NodeRef selected = selectedUpsertion();
    if (!selected.isValid() || !m_draft.invalidFields().isEmpty() || m_draft.editedBytes() != nullptr) {
        m_status->setText(tr("Return to a valid form first."));
        return;
    }
    const auto index = static_cast<std::size_t>(selected.elementIndex());
    ValueDraft body = m_draft.body().clone();
    DraftArray* array = arrayIn(body.root.fields[body.spec->root.find("upsertions")->index]);
    DraftStruct* upsertion =
        array != nullptr && index < array->elements.size() ? structIn(array->elements[index]) : nullptr;
    if (upsertion == nullptr) {
        return;
    }
    if (const auto derived = deriveScramCredential(*upsertion, m_password->text().toStdString()); !derived) {
        m_status->setText(tr("Not derived: %1.").arg(QString::fromStdString(derived.error().text())));
        return;
    }
    m_password->setText({});
    m_draft.adopt(m_draft.writtenHeader().clone(), std::move(body), m_draft.version());
    const NodeRef result = upsertions().at(index);
    m_parameters[derivationKey(result)] = derivationParameters(result);
    followDraft();
}

}  // namespace brokerscope
