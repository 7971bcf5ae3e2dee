#pragma once

class QFormLayout;
class QString;

namespace brokerscope {

// Begins a group of rows.
void addFormHeading(QFormLayout& form, const QString& title);

}  // namespace brokerscope
