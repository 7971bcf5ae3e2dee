#pragma once

#include "core/value/node_ref.h"
#include "ui/models/base/pool_work.h"
#include "ui/models/base/reading_context.h"
#include "ui/selection/selection_link.h"

#include <QWidget>

#include <memory>
#include <optional>

class QPushButton;
class QStackedWidget;
class QToolButton;

namespace brokerscope {

class BytesPane;
class DraftForm;
class DraftJsonView;
class DraftModel;
class FieldTree;
class MessageBar;
class MessageNavigator;
class OpenDocument;
class SegmentedControl;
class TitledPanel;
class ValueTreeModel;
struct DraftPair;
struct FrameReading;

// The request or response that is being made: its form and its bytes. The bytes follow the form; or they are edited
// themselves, and then the left side shows what they say. Back in the form, edited bytes are taken over: their values,
// and overrides where they are written otherwise. What no form can keep is said, and nothing is dropped unasked. Edits
// of form, JSON and bytes are steps of the draft's one history. After a change of version, and until the next edit, the
// bytes that it changed are marked. Secrets are masked unless the draft shows them. GUI thread. Registry and draft must
// outlive it.
class RequestPane : public QWidget {
    Q_OBJECT

public:
    RequestPane(const ReadingContext& context, DraftModel& draft, QWidget* parent = nullptr);

    // Turning it on takes the form's bytes as the beginning. Turning it off takes them over into the form; where that
    // would lose something it asks first and goes on editing until it is answered.
    void setEditingBytes(bool editing);
    void setShowingJson(bool showing);  // in the place of the form; edited bytes are left as above
    bool isShowingJson() const;
    void clearVersionMarks();  // the next change of version is compared with this one
    // Returns to the form as it was.
    void dropBytes();
    // The edited bytes are other ones than the form's.
    bool hasOwnBytes() const;
    bool isEditingBytes() const { return m_frame != nullptr; }
    const std::shared_ptr<const ValueTree>& editedFrame() const { return m_frameTree; }  // null: the form is edited
    // Edits these bytes, size prefix included. They are marked where they differ from those before, unless opened.
    void editFrame(ByteBuffer frame);
    void openFrame(ByteBuffer frame);
    // What would be sent now, size prefix included.
    ByteBuffer frame() const;
    // The same, read; null where the form cannot be encoded.
    std::shared_ptr<const ValueTree> tree() const;
    // The edited bytes are not what their header says, or have bytes left over.
    bool areBytesMalformed() const;

    // The form's secrets, where the edited bytes have one that is no longer known as such (straySecrets); else none.
    std::vector<ByteBuffer> secretsAstray() const;

    BytesPane& bytes() const { return *m_bytes; }
    QWidget& bytesBox() const { return *m_bytesBox; }  // those with their tools, for the owner to place
    void focusEditor();
    void showNextOverride();  // in the form
    MessageNavigator& navigator() const { return *m_navigator; }
    bool isKeyboardInBytes() const;  // or in what they say, or in the line that finds in them
    DraftForm& form() const { return *m_form; }
    DraftJsonView& json() const { return *m_json; }
    MessageBar& messages() const { return *m_messages; }
    SelectionLink& link() { return m_link; }
    // Changes to the edited bytes; nothing while the form is edited.
    void replaceByte(std::uint64_t offset, std::uint8_t value);
    void insertByte();
    void deleteBytes();
    void setSizePrefix();  // makes the prefix say what follows
    void fixCrcs();

Q_SIGNALS:
    void editingBytesChanged(bool editing);
    void bytesEdited();
    void pathHovered(const QString& text);
    // Edited bytes are a request of another API than the form's; the bytes are left.
    void otherRequestRead(int apiKey, int version, const std::shared_ptr<DraftPair>& drafts);

private:
    void setUpLeft();
    void setUpSecrets();
    void updateSecretsButton();
    std::vector<ByteBuffer> secretsOfForm() const;
    void setUpBytes();
    void setUpByteEditing();
    bool mayLeaveEditor();
    void showInvalidInput();
    void leaveBytes();
    void takeOver(FrameReading reading);
    void ask(const FrameReading& reading);
    void showForm();
    void showPreview();
    void showDocument(const std::shared_ptr<OpenDocument>& document);
    LinkedSelection selectionOfRow(const NodeRef& node) const;
    void markVersionChange(const std::shared_ptr<const ValueTree>& before, const std::shared_ptr<const ValueTree>& now);
    std::shared_ptr<const ValueTree> decoded(ByteBuffer frame) const;
    void changeBytes(ByteBuffer frame, std::optional<std::uint64_t> typedAt = std::nullopt);
    void showBytes(const std::shared_ptr<const ValueTree>& frame);
    void followStep();
    void showFrame(const std::shared_ptr<const ValueTree>& frame);
    void followLink(const LinkedSelection& selection, const QObject* origin);

    ReadingContext m_context;
    DraftModel& m_draft;
    SelectionLink m_link;
    std::shared_ptr<const ByteBuffer> m_frame;     // while the bytes are edited
    std::shared_ptr<const ValueTree> m_frameTree;  // what they say
    std::vector<ByteSpan> m_stray;                 // where the form's secrets are astray in them
    std::optional<std::uint64_t> m_typedAt;        // both digits of a byte are one step
    bool m_wantsJson = false;                      // where no bytes are edited
    // The frame before its version began to change; null: edited since.
    std::shared_ptr<const ValueTree> m_firstVersion;
    LatestWork m_comparing;  // the bytes of two versions
    DraftForm* m_form = nullptr;
    DraftJsonView* m_json = nullptr;
    ValueTreeModel* m_readModel = nullptr;
    FieldTree* m_read = nullptr;
    QStackedWidget* m_left = nullptr;
    TitledPanel* m_leftPanel = nullptr;
    SegmentedControl* m_mode = nullptr;
    QToolButton* m_secrets = nullptr;  // in sight where the request may have some, or they are shown
    QWidget* m_byteTools = nullptr;
    QPushButton* m_fixCrc = nullptr;
    QWidget* m_bytesBox = nullptr;
    BytesPane* m_bytes = nullptr;
    MessageNavigator* m_navigator = nullptr;
    MessageBar* m_messages = nullptr;
};

}  // namespace brokerscope
