#pragma once

namespace brokerscope {

// Makes Ctrl+C and SIGTERM end the event loop, after each window has disconnected and the writes that were left without
// a response have been named on stderr. A second signal ends the program at once. Needs the QApplication. Does nothing
// on Windows.
void quitOnSignals();

// After the windows are gone: ends the program by that signal. Returns if there was none.
void endByReceivedSignal();

}  // namespace brokerscope
