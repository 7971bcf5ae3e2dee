brokerscope_ui_library(FOLDER ui/pictures LINKS ui_shell)
