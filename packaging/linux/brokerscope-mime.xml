<?xml version="1.0" encoding="UTF-8"?>
<mime-info xmlns="http://www.freedesktop.org/standards/shared-mime-info">
  <mime-type type="application/x-brokerscope-recording">
    <comment>Brokerscope recording</comment>
    <icon name="brokerscope"/>
    <glob pattern="*.bsrec"/>
    <magic priority="50">
      <match type="string" offset="0" value="\xb5BSR\r\n\x1a\n"/>
    </magic>
  </mime-type>
</mime-info>
