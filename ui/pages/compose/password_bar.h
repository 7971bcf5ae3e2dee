#pragma once

#include "ui/models/draft/draft_model.h"
#include <QAbstractItemView>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <map>

namespace brokerscope {

// Shown for AlterUserScramCredentials: derives the salt and the salted password of the selected upsertion. The password
// never enters the draft, and is cleared once it is used. GUI thread. The model and the form must outlive it.
class PasswordBar : public QWidget {
    Q_OBJECT

public:
    PasswordBar(DraftModel& draft, const QAbstractItemView& form, QWidget* parent);

private:
    std::vector<NodeRef> upsertions() const;
    NodeRef selectedUpsertion() const;  // else the first; invalid: there is none
    void derive();
    void followDraft();

    DraftModel& m_draft;
    const QAbstractItemView& m_form;
    QLineEdit* m_password;
    QLabel* m_status;
    std::map<std::string, std::string> m_parameters;  // that were used, by the digest of the salted password
};

}  // namespace brokerscope
