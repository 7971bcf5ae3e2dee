brokerscope_widget_test(FOLDER unit/ui/pictures LINKS ui_pictures)
