#pragma once

namespace brokerscope {

class Actions;
class MainWindow;

// Connects the window's Proxy page to its actions and to Compose, Traffic and Groups.
void linkProxyPage(MainWindow& window, Actions& actions);

}  // namespace brokerscope
