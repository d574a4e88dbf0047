# The files are packed as they are: a JAR that is repacked or gets another time no longer fits the archives of classes.
%global __os_install_post %{nil}
%global debug_package %{nil}
%global clamp_mtime_to_source_date_epoch 0
%global _build_id_links none
%global _binary_payload w12.zstdio

Name: stationmaster
Version: @VERSION@
Release: 1
Summary: Message broker cluster with a desktop console
License: Apache-2.0
# By the names of libraries, which all distributions share. Those inside are offered to nobody.
AutoReqProv: no
Requires: /bin/sh, libc.so.6(GLIBC_2.27)(64bit), libgcc_s.so.1()(64bit), libstdc++.so.6()(64bit), libz.so.1()(64bit)
Recommends: libgtk-3.so.0()(64bit), libGL.so.1()(64bit), libXtst.so.6()(64bit), libXxf86vm.so.1()(64bit), fontconfig

%description

%install
cp -a "%{files_root}/usr" "%{buildroot}"

%files
%defattr(-,root,root)
/usr/bin/stationmaster
/usr/lib/stationmaster
/usr/share/applications/*
/usr/share/bash-completion/completions/*
/usr/share/doc/stationmaster
/usr/share/icons/hicolor/*/apps/*
/usr/share/man/man1/*
/usr/share/metainfo/*
