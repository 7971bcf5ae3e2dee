#pragma once

#include <QDialog>

class QPlainTextEdit;

namespace brokerscope {

class MessageBar;
class SchemaRegistry;

// A file of a collection as text, for what the form does not show: expectations, variables, retries, comments and
// environments. Accepted once it is written; it is replaced whole or not at all, and not where another program has
// changed it meanwhile. GUI thread.
class CollectionFileEditor : public QDialog {
    Q_OBJECT

public:
    // A file that is not there begins as `firstText`.
    CollectionFileEditor(const SchemaRegistry& registry, const QString& path, const QString& firstText,
                         QWidget* parent);

    void goToLine(std::size_t line);  // from 1
    void accept() override;
    void reject() override;  // asks once where something was typed

private:
    QWidget* makeSamples(const QStringList& lines);
    void addLine(const QString& line);
    QString write() const;  // why not; empty: done

    QString m_path;
    QByteArray m_read;  // the file as it was
    QPlainTextEdit* m_text;
    MessageBar* m_messages;
};

}  // namespace brokerscope
