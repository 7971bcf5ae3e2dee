brokerscope_ui_library(FOLDER ui/workspace LINKS core_workbench ui_parts)
