brokerscope_ui_library(FOLDER ui/widgets LINKS ui_style PRIVATE_LINKS core_base)
